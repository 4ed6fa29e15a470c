description: You omitted restartPolicy, so forwarder blocks compile from starting.
replace:
  - from: |-
      ,
        {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}
    to: ""
