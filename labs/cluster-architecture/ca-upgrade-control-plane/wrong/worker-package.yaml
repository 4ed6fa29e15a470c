description: You also upgraded the kubeadm package on the worker nodes.
breaks: [constraints]
after: |
  ssh node01 "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update && sudo apt-cache madison kubeadm"
  ssh node01 "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__PATCH__-*' && sudo apt-mark hold kubeadm"
  ssh node02 "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update && sudo apt-cache madison kubeadm"
  ssh node02 "sudo apt-mark unhold kubeadm && sudo apt-get install -y kubeadm='__PATCH__-*' && sudo apt-mark hold kubeadm"
