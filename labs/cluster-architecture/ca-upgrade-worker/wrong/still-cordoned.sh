# You did not uncordon the node, so no new Pods are scheduled on it.
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
ssh __NODE__ "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh __NODE__ "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__K8S_VERSION__-*' && sudo apt-mark hold kubeadm"
ssh __NODE__ sudo kubeadm upgrade node
ssh __NODE__ "sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet='__K8S_VERSION__-*' kubectl='__K8S_VERSION__-*' && sudo apt-mark hold kubelet kubectl"
ssh __NODE__ "sudo systemctl daemon-reload && sudo systemctl restart kubelet"
