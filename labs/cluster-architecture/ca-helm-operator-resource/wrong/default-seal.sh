# You omitted the optional field, so the store must be unsealed manually.
helm repo add lab http://charts.lab:8080
helm install __RELEASE__ lab/keeper --version __VERSION__ -n keeper-system --create-namespace --wait
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata:
  name: payroll
  namespace: __NS__
spec:
  members: __MEMBERS__
EOF
