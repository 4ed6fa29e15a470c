# You held only kubeadm and kubectl, so the next system upgrade would update the kubelet.
#breaks 4
ssh __NODE__ "sudo mkdir -p /etc/containerd && containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' | sudo tee /etc/containerd/config.toml > /dev/null"
ssh __NODE__ sudo systemctl restart containerd
ssh __NODE__ 'echo "runtime-endpoint: unix:///run/containerd/containerd.sock" | sudo tee /etc/crictl.yaml'
ssh __NODE__ 'sudo sed -i s/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update'
ssh __NODE__ 'sudo apt-get install -y kubeadm=__PATCH__-1.1 kubectl=__PATCH__-1.1 kubelet=__PATCH__-1.1 && sudo apt-mark hold kubeadm kubectl'
