description: Sets the user and the group for the whole Pod instead of the container.
replace:
  - from: "          runAsUser: __USER__\n          runAsGroup: __GROUP__\n"
    to: ""
  - from: "      containers:"
    to: "      securityContext: {runAsUser: __USER__, runAsGroup: __GROUP__}\n      containers:"
  - from: "mountPath: /var/spool/meter"
    to: "mountPath: /var/spool"
