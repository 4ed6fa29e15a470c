# --allow-change-held-packages upgrades the packages and releases their holds, so they are held again.
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data
ssh __NODE__ "sudo sed -i 's/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
ssh __NODE__ "sudo apt-get install -y --allow-change-held-packages kubeadm=__K8S_VERSION__-1.1 kubelet=__K8S_VERSION__-1.1 kubectl=__K8S_VERSION__-1.1 && sudo apt-mark hold kubeadm kubelet kubectl"
ssh __NODE__ "sudo kubeadm upgrade node && sudo systemctl restart kubelet"
kubectl uncordon __NODE__
