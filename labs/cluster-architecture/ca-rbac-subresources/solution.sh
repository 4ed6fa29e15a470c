# Look at the current rules
# `get` on `pods/exec` is not enough: `kubectl exec` requires `create`.
kubectl describe role __ACCOUNT__ -n __SPACE__
#> ^ +([a-z]\S+) .*(\[get.*)

# Add a rule for each subresource
# `kubectl scale` patches `deployments/scale`. With `--current-replicas`, it reads and updates the subresource instead.
#docs Referring to resources
kubectl patch role __ACCOUNT__ -n __SPACE__ --type=json -p '[
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": ["apps"], "resources": ["deployments/scale"], "verbs": ["get", "update", "patch"]}},
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/log"], "verbs": ["get"]}},
  {"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["create"]}}
]'

# Verify the Role, and that it grants nothing else
# The Role must have its old rules and the three subresources. Deleting Pods must still be denied.
kubectl describe role __ACCOUNT__ -n __SPACE__
#> ^ +(\S+) .*(\[.*\])$
kubectl auth can-i delete pods -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__ || true
