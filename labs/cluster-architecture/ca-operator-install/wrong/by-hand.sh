# You created the StatefulSet manually, so the operator does not manage it.
#breaks 4
kubectl apply -f operator
cat <<'EOF' | kubectl apply -f -
apiVersion: keeper.example.com/v1
kind: Vaultlet
metadata: {name: demo, namespace: strongroom}
spec: {members: 3, seal: __SEAL__}
EOF
cat <<'EOF' | kubectl apply -f -
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: demo, namespace: strongroom}
spec:
  replicas: 3
  serviceName: demo
  selector: {matchLabels: {app: demo}}
  template:
    metadata: {labels: {app: demo}}
    spec: {containers: [{name: vault, image: 'hashicorp/vault:1.20'}]}
EOF
kubectl patch clusterrole keeper --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["apps"],"resources":["statefulsets"],"verbs":["get","list","watch","create","update"]}}]'
