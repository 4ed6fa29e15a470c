# You also allowed managing ReplicaSets.
kubectl apply -f operator
kubectl rollout status deployment keeper -n keeper-system
cat <<'EOF' > more.json
[{"op": "add", "path": "/rules/-", "value": {"apiGroups": ["apps"], "resources": ["statefulsets", "replicasets"], "verbs": ["get", "list", "watch", "create", "update"]}}]
EOF
kubectl patch clusterrole keeper --type=json --patch-file more.json
sed -i 's/members: 1/members: 3/' demo.yaml
echo '  seal: __SEAL__' >> demo.yaml
kubectl apply -f demo.yaml
