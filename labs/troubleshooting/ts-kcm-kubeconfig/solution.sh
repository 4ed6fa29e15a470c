# Check the Deployment and the control plane
# Controllers create Pods and empty deleted namespaces. Neither happens, which points to kube-controller-manager.
kubectl get deployment poster -n ledger
kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)

# Read its log
kubectl logs kube-controller-manager-controlplane -n kube-system --tail=1
#> (stat /etc/kubernetes.*directory)

# Compare the manifest with the files on the node
# Only `--kubeconfig` names the missing file. The other flags and the volume use `controller-manager.conf`.
ssh controlplane "ls /etc/kubernetes/*.conf"
ssh controlplane "sudo grep -F .conf /etc/kubernetes/manifests/kube-controller-manager.yaml"

# Correct the path
ssh controlplane "sudo sed -i 's,__FILE__,controller-manager.conf,' /etc/kubernetes/manifests/kube-controller-manager.yaml"

# Verify that the controllers have caught up
# Every flag and the volume must name `controller-manager.conf`, and nothing may be left in `attic`.
sleep 60
ssh controlplane kubectl get deployment poster -n ledger
#> __REPLICAS__/__REPLICAS__
ssh controlplane kubectl get namespace attic 2>&1 || true
#> NotFound
ssh controlplane "kubectl get all,configmaps -n attic 2>&1"
ssh controlplane "sudo grep -F .conf /etc/kubernetes/manifests/kube-controller-manager.yaml"
