# Switch containerd to the systemd cgroup driver
# Start from the default configuration. containerd reads the file only at startup.
#docs Configuring the systemd cgroup driver
ssh __NODE__ sudo mkdir -p /etc/containerd
ssh __NODE__ "containerd config default | sudo tee /etc/containerd/config.toml"
ssh __NODE__ "sudo sed -i 's/SystemdCgroup = false/SystemdCgroup = true/' /etc/containerd/config.toml"
ssh __NODE__ sudo systemctl restart containerd

# Point crictl to the socket of containerd
#docs General usage
ssh __NODE__ sudo tee /etc/crictl.yaml <<'EOF'
runtime-endpoint: unix:///run/containerd/containerd.sock
image-endpoint: unix:///run/containerd/containerd.sock
EOF

# Switch to the v__K8S_MINOR__ package repository
# Each minor version has its own repository.
ssh __NODE__ sudo sed -i s/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/ /etc/apt/sources.list.d/kubernetes.list
ssh __NODE__ sudo apt-get update

# Install and hold the packages
# The `*` matches the package revision that follows the version.
ssh __NODE__ "sudo apt-get install -y kubelet='__PATCH__-*' kubeadm='__PATCH__-*' kubectl='__PATCH__-*'"
ssh __NODE__ sudo apt-mark hold kubelet kubeadm kubectl

# Verify the driver, the version and the holds
# `crictl info` shows the active setting, and the file shows the one after the next restart. All three packages must be held.
ssh __NODE__ grep SystemdCgroup /etc/containerd/config.toml
ssh __NODE__ "sudo crictl info | grep SystemdCgroup"
#> true
ssh __NODE__ kubeadm version -o short
ssh __NODE__ apt-mark showhold
