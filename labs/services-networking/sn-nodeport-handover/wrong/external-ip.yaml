description: You replaced the node port with an external IP, so the older Service is still exposed.
breaks: [2]
replace:
  - from: '"type":"ClusterIP"'
    to: '"type":"ClusterIP","externalIPs":["172.30.1.2"]'
