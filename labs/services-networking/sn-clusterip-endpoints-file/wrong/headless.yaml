description: The Service is headless, so it has no cluster IP and the port is not translated.
breaks: [1]
replace:
  - from: '--tcp'
    to: '--clusterip=None --tcp'
