description: Adds the port to the name of the Service.
replace:
  - from: svc.cluster.local
    to: svc.cluster.local:80
