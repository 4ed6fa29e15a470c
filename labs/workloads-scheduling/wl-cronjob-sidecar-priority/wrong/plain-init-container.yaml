description: You omitted restartPolicy, so forwarder blocks compile from starting.
breaks: [1]
replace:
  - from: |-
      ,
        {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers/0/restartPolicy", "value": "Always"}
    to: ""
