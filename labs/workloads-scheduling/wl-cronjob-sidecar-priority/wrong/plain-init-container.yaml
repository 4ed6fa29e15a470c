description: forwarder has no restartPolicy, so it blocks compile from starting.
breaks: [1]
replace:
  - from: |-
      ,
        {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}
    to: ""
