description: You did not grant create on pods/exec.
replace:
  - from: |-
      ,
        {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["create"]}}
    to: ""
