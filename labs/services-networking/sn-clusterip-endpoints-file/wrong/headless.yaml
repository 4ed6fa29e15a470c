description: The Service is headless, so it has no cluster IP and the port is not translated.
replace:
  - from: '--tcp'
    to: '--clusterip=None --tcp'
