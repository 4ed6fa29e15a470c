# Corrects the reclaim policy of both the class and the volume that it already provisioned.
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
kubectl patch pv "$(kubectl get pvc coins -n treasury -o jsonpath='{.spec.volumeName}')" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
