# You deleted the PVC, which stays Terminating only as long as the Pod uses it.
kubectl apply -f csi
kubectl rollout status daemonset vault-csi -n vault-csi
kubectl get csidriver,csinode
cat <<'EOF' | kubectl apply -f -
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vault-fast
provisioner: vault.csi.example.com
parameters:
  kind: __KIND__
reclaimPolicy: Retain
EOF
kubectl rollout status deployment counter -n treasury
kubectl delete pvc coins -n treasury --wait=false
