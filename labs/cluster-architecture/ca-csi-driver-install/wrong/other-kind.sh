# You set a parameter to a value that the driver does not support.
kubectl apply -f csi
cat <<'EOF' | kubectl apply -f -
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vault-fast
provisioner: vault.csi.example.com
parameters: {kind: fast}
reclaimPolicy: Retain
EOF
