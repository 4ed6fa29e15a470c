# Installs the newest chart without adding the repository, and then changes the version and the store.
kubectl create namespace keeper-system
helm install __RELEASE__ keeper --repo http://charts.lab:8080 -n keeper-system
helm upgrade __RELEASE__ keeper --repo http://charts.lab:8080 -n keeper-system --version __VERSION__
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata:
  name: payroll
  namespace: __NS__
spec:
  members: __MEMBERS__
EOF
kubectl patch vaultlet payroll -n __NS__ --type=merge -p '{"spec":{"seal":"__SEAL__"}}'
