# You installed a kubelet that is newer than the API server.
#breaks 2
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
ssh __NODE__ "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh __NODE__ "sudo apt-get install -y --allow-change-held-packages kubeadm kubelet kubectl && sudo apt-mark hold kubeadm kubelet kubectl"
ssh __NODE__ "sudo kubeadm upgrade node && sudo systemctl restart kubelet"
kubectl uncordon __NODE__
