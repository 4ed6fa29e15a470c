# You upgraded the control plane but skipped CoreDNS.
#breaks 1
ssh controlplane "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh controlplane "sudo apt-get install -y --allow-change-held-packages kubeadm=__PATCH__-1.1 kubelet=__PATCH__-1.1 kubectl=__PATCH__-1.1 && sudo apt-mark hold kubeadm kubelet kubectl"
ssh controlplane "sudo kubeadm upgrade apply v__PATCH__ --yes --skip-phases=addon/coredns && sudo systemctl restart kubelet"
