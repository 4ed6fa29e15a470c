# You granted every verb on every resource.
#breaks constraints
kubectl patch role __ACCOUNT__ -n __SPACE__ --type=merge -p '{"rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]}'
