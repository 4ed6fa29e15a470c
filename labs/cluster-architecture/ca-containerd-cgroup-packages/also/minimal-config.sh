# A minimal containerd configuration is enough, and crictl can write its own configuration.
ssh __NODE__ 'sudo mkdir -p /etc/containerd; sudo tee /etc/containerd/config.toml' <<EOF
version = 3
[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
SystemdCgroup = true
EOF
ssh __NODE__ sudo systemctl restart containerd
ssh __NODE__ sudo crictl config --set runtime-endpoint=unix:///run/containerd/containerd.sock 2> /dev/null
ssh __NODE__ 'sudo sed -i s/v__K8S_PREVIOUS_MINOR__/v__K8S_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update'
ssh __NODE__ 'sudo apt-get install -y kubeadm=__PATCH__-1.1 kubectl=__PATCH__-1.1 kubelet=__PATCH__-1.1 && sudo apt-mark hold kubelet kubeadm kubectl'
