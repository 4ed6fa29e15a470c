# You installed the newest version of the chart.
helm repo add lab http://charts.lab:8080
helm install __RELEASE__ lab/keeper -n keeper-system --create-namespace --wait
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata:
  name: payroll
  namespace: __NS__
spec:
  members: __MEMBERS__
  seal: __SEAL__
EOF
