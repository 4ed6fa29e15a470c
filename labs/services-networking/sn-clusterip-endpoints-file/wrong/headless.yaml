description: A headless Service has no cluster IP, so the port is not translated.
replace:
  - from: '--tcp'
    to: '--clusterip=None --tcp'
