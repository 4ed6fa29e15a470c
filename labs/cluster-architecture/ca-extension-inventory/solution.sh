# Read the container runtime of the node
kubectl get node __NODE__ -o wide
#> (CONTAINER-RUNTIME)
runtime=$(kubectl get node __NODE__ -o jsonpath='{.status.nodeInfo.containerRuntimeVersion}')

# Read the CNI configuration
# Flannel copies it from this ConfigMap to `/etc/cni/net.d` on each node. The first plugin counts.
kubectl get configmaps -A
#> (kube-flannel-cfg)
kubectl get configmap kube-flannel-cfg -n kube-flannel -o yaml | grep '"type"'

# List the CSI drivers
kubectl get csidrivers
#> (NAME)

# Write the results
cat > plugins.txt <<EOF
runtime=$runtime
cni=flannel
csi=__BLOCK__
csi=files.csi.harbor.example
EOF

# Verify the file
# Each `csi` line must name a CSIDriver object, not a StorageClass or its provisioner.
cat plugins.txt
kubectl get csidrivers -o name
