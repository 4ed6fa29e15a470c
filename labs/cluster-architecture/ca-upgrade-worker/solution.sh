# Switch to the v__K8S_MINOR__ package repository
# Each minor version has its own repository.
ssh __NODE__ "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list"
ssh __NODE__ sudo apt-get update

# Upgrade kubeadm, and update the kubelet configuration
# `kubeadm upgrade node` downloads the configuration from the ConfigMap `kubelet-config`.
#docs Upgrading worker nodes
ssh __NODE__ sudo apt-mark unhold kubeadm
ssh __NODE__ "sudo apt-get install -y kubeadm='__K8S_VERSION__-*'"
ssh __NODE__ sudo apt-mark hold kubeadm
ssh __NODE__ sudo kubeadm upgrade node
#> (The kubelet configuration for this node was successfully.*)

# Drain the node
# Log out first, because a worker node has no admin kubeconfig.
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
#> drained

# Upgrade and restart the kubelet
# The new version and the new configuration take effect at the restart.
ssh __NODE__ sudo apt-mark unhold kubelet kubectl
ssh __NODE__ "sudo apt-get install -y kubelet='__K8S_VERSION__-*' kubectl='__K8S_VERSION__-*'"
ssh __NODE__ sudo apt-mark hold kubelet kubectl
ssh __NODE__ sudo systemctl daemon-reload
ssh __NODE__ sudo systemctl restart kubelet

# Uncordon the node
kubectl uncordon __NODE__

# Verify that the node is Ready with the new version
# The node must not be cordoned, and all three packages must be held.
# The Pod capacity must equal `maxPods` in the cluster's kubelet configuration.
sleep 15
kubectl get nodes
ssh __NODE__ apt-mark showhold
kubectl describe configmap kubelet-config -n kube-system | grep maxPods
kubectl get node __NODE__ -o jsonpath='{.status.capacity.pods}'
