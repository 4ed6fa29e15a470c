# You installed the latest packages from the old repository.
#breaks 3
ssh __NODE__ "sudo mkdir -p /etc/containerd && containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' | sudo tee /etc/containerd/config.toml > /dev/null"
ssh __NODE__ sudo systemctl restart containerd
ssh __NODE__ 'echo "runtime-endpoint: unix:///run/containerd/containerd.sock" | sudo tee /etc/crictl.yaml'
ssh __NODE__ 'sudo apt-get update && sudo apt-get install -y kubeadm kubectl kubelet && sudo apt-mark hold kubelet kubeadm kubectl'
