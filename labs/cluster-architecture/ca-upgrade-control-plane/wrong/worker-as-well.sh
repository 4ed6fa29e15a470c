# You also upgraded a worker node.
#breaks constraints
ssh controlplane "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh controlplane "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__PATCH__-*' && sudo apt-mark hold kubeadm"
ssh controlplane sudo kubeadm upgrade apply v__PATCH__ --yes
ssh controlplane "sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet='__PATCH__-*' kubectl='__PATCH__-*' && sudo apt-mark hold kubelet kubectl"
ssh controlplane "sudo systemctl daemon-reload && sudo systemctl restart kubelet"
ssh node01 "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh node01 "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__PATCH__-*' && sudo apt-mark hold kubeadm"
ssh node01 sudo kubeadm upgrade node
ssh node01 "sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet='__PATCH__-*' kubectl='__PATCH__-*' && sudo apt-mark hold kubelet kubectl"
ssh node01 "sudo systemctl daemon-reload && sudo systemctl restart kubelet"
sleep 20
