# You changed the validation of the CRD.
sed -i 's/maximum: 5/maximum: 9/' operator/1-crd.yaml
kubectl apply -f operator
kubectl rollout status deployment keeper -n keeper-system
kubectl logs -n keeper-system deployment/keeper --tail=3
cat <<'EOF' > more.json
[{"op": "add", "path": "/rules/-", "value": {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get", "list", "watch", "create", "update"]}}]
EOF
kubectl patch clusterrole keeper --type=json --patch-file more.json
kubectl explain vaultlet.spec
sed -i 's/members: 1/members: 3/' demo.yaml
echo '  seal: __SEAL__' >> demo.yaml
kubectl apply -f demo.yaml
