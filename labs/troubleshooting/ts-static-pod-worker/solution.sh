ssh __NODE__ 'sudo grep staticPodPath /var/lib/kubelet/config.yaml; ls /etc/kubernetes/manifests'
ssh __NODE__ 'cd /etc/kubernetes/manifests && __REPAIR__'
