# Install the operator
kubectl apply -f operator
#> clusterrole\.|deployment

# Read its log
# The error names the resource and the API group that its ClusterRole lacks.
sleep 15
kubectl logs deploy/keeper -n keeper-system --tail=1
#> (cannot list resource .* at the cluster scope)

# Add a rule for StatefulSets
# For a controller, reading means `get`, `list` and `watch`.
kubectl patch clusterrole keeper --type=json -p '[{"op": "add", "path": "/rules/-", "value": {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get", "list", "watch", "create", "update"]}}]'

# Look up the fields, and create the Vaultlet
kubectl explain vaultlet.spec
#> ^  \w
sed -i 's/members: 1/members: 3\n  seal: __SEAL__/' demo.yaml
kubectl apply -f demo.yaml

# Verify the members and the permissions
# The operator retries its failed requests by itself.
# Only the row for StatefulSets may be new, and it must not have `delete` or `*`.
sleep 75
kubectl get vaultlet -n strongroom
#> 3/3
kubectl auth can-i --list --as=system:serviceaccount:keeper-system:keeper
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
