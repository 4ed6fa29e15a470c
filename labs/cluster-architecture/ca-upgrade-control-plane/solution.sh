# Switch to the v__K8S_MINOR__ package repository
# Each minor version has its own repository.
ssh controlplane "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list"
ssh controlplane sudo apt-get update
ssh controlplane apt-cache madison kubeadm
#> (kubeadm \| __PATCH__\S+)

# Upgrade kubeadm
# From here on, copy the commands of the documentation in order.
#docs Upgrading control plane nodes
ssh controlplane sudo apt-mark unhold kubeadm
ssh controlplane "sudo apt-get install -y kubeadm='__PATCH__-*'"
ssh controlplane sudo apt-mark hold kubeadm

# Upgrade the control plane
ssh controlplane sudo kubeadm upgrade plan v__PATCH__
#> ^(?:kube-apiserver|etcd|CoreDNS|kube-proxy) 
ssh controlplane sudo kubeadm upgrade apply v__PATCH__ --yes
#> (SUCCESS!.*)

# Drain the node, and upgrade the kubelet
# The old kubelet keeps running until you restart it.
ssh controlplane kubectl drain controlplane --ignore-daemonsets
#> drained
ssh controlplane sudo apt-mark unhold kubelet kubectl
ssh controlplane "sudo apt-get install -y kubelet='__PATCH__-*' kubectl='__PATCH__-*'"
ssh controlplane sudo apt-mark hold kubelet kubectl
ssh controlplane sudo systemctl daemon-reload
ssh controlplane sudo systemctl restart kubelet
ssh controlplane kubectl uncordon controlplane

# Verify the versions and the holds
# `SchedulingDisabled` would mean that the node is still cordoned.
# VERSION is only that of the kubelet, so also read the images. `kubeadm upgrade plan` has listed their target versions.
sleep 15
ssh controlplane kubectl get nodes
ssh controlplane kubectl version --client
ssh controlplane apt-mark showhold
ssh controlplane "kubectl describe pods -n kube-system | grep Image: | sort -u"
