# Install the chart
helm repo add lab http://charts.lab:8080
helm install __RELEASE__ lab/keeper --version __VERSION__ -n keeper-system --create-namespace --wait
#> STATUS

# Find the new kind and its fields
# The schema of a CRD is its documentation. To unseal the store by __METHOD__, set `seal: __SEAL__`.
kubectl api-resources | grep keeper
#> (keeper.example.com/v1) .* (Vaultlet)
kubectl explain vaultlet.spec
#> ^  \w|How the store|\(shamir\)|\(pkcs11\)

# Create the secret store
kubectl apply -f - <<'EOF'
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata:
  name: payroll
  namespace: __NS__
spec:
  members: __MEMBERS__
  seal: __SEAL__
EOF

# Verify the release and the secret store
# Compare the chart version, the members and the seal with the task.
sleep 30
kubectl get vaultlet payroll -n __NS__
#> Ready
kubectl get vaultlet payroll -n __NS__ -o jsonpath='{.spec}'
helm list -n keeper-system
#> (STATUS|CHART)
