# The volume keeps the policy Delete, which the class had when it was provisioned.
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
EOF
kubectl rollout status deployment counter -n treasury
kubectl get storageclass vault-fast -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' | kubectl replace --force -f -
