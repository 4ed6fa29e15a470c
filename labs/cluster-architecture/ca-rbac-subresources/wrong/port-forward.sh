# You also allowed port forwarding.
kubectl patch role __ACCOUNT__ -n __SPACE__ --type=json -p '[
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": ["apps"], "resources": ["deployments/scale"], "verbs": ["get", "update", "patch"]}},
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/log"], "verbs": ["get"]}},
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["create"]}}
]'
kubectl patch role __ACCOUNT__ -n __SPACE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/portforward"],"verbs":["create"]}}]'
