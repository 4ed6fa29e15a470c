# The CSIDriver object exists, but the driver is not running on any node.
#breaks 1
kubectl apply -f csi/1-driver.yaml -f csi/2-rights.yaml
cat <<'EOF' | kubectl apply -f -
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vault-fast
provisioner: vault.csi.example.com
parameters: {kind: __KIND__}
reclaimPolicy: Retain
EOF
