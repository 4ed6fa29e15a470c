# You upgraded the kubelet but not the control plane.
#breaks 1
ssh controlplane "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh controlplane "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__PATCH__-*' && sudo apt-mark hold kubeadm"
ssh controlplane "sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet='__PATCH__-*' kubectl='__PATCH__-*' && sudo apt-mark hold kubelet kubectl"
ssh controlplane "sudo systemctl daemon-reload && sudo systemctl restart kubelet"
