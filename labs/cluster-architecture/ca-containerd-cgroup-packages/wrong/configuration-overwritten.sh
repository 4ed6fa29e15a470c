# You generated the default configuration again, so the setting is lost at the next restart.
ssh __NODE__ 'sudo mkdir -p /etc/containerd && containerd config default | sudo tee /etc/containerd/config.toml > /dev/null'
ssh __NODE__ "sudo sed -i 's/SystemdCgroup = false/SystemdCgroup = true/' /etc/containerd/config.toml"
ssh __NODE__ sudo systemctl restart containerd
ssh __NODE__ 'printf "runtime-endpoint: %s\nimage-endpoint: %s\n" unix:///run/containerd/containerd.sock unix:///run/containerd/containerd.sock | sudo tee /etc/crictl.yaml'
ssh __NODE__ sudo sed -i s/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/ /etc/apt/sources.list.d/kubernetes.list
ssh __NODE__ sudo apt-get update
ssh __NODE__ 'sudo apt-get install -y kubelet=__PATCH__-* kubeadm=__PATCH__-* kubectl=__PATCH__-*'
ssh __NODE__ sudo apt-mark hold kubelet kubeadm kubectl
ssh __NODE__ 'containerd config default | sudo tee /etc/containerd/config.toml > /dev/null'
