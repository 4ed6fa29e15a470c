description: You did not grant create on pods/exec.
breaks: [1]
replace:
  - from: |-
      ,
        {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["create"]}}
    to: ""
