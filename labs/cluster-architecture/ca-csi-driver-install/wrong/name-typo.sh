# You misspelled the provisioner, so the PVC keeps waiting for a driver that does not exist.
#breaks 2
kubectl apply -f csi
cat <<'EOF' | kubectl apply -f -
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vault-fast
provisioner: vault.csi.example.org
parameters: {kind: __KIND__}
reclaimPolicy: Retain
EOF
