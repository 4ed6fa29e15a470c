# Install the driver
kubectl apply -f csi
#> daemonset|csidriver
kubectl rollout status daemonset vault-csi -n vault-csi
#> successfully rolled out

# Read the driver's name, and check its registration
# A CSINode object counts the drivers that are registered on its node.
kubectl get csidrivers
#> (NAME)
kubectl get csinodes

# Create the StorageClass, with the driver as its provisioner
# A volume gets its reclaim policy when it is provisioned, so a later change to the class would not affect it.
#docs StorageClass objects
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: vault-fast
provisioner: vault.csi.example.com
reclaimPolicy: Retain
parameters:
  kind: __KIND__
EOF

# Verify that the Deployment is available, and that its volume is retained
kubectl rollout status deployment counter -n treasury --timeout=2m
#> successfully rolled out
kubectl get pv
#> (Retain) +(Bound)
kubectl get deployment counter -n treasury
#> 1/1
