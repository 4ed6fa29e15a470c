# Alternative: Read the log in `/var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/`. It needs no container ID, and also works if the container runtime is down.
ssh controlplane "sudo sh -c 'grep -h unknown /var/log/pods/kube-system_kube-apiserver*/kube-apiserver/*.log | tail -n 1 > /opt/report/apiserver-error.txt'"
ssh controlplane "sudo sed -i 's/plugins=.*/plugins=NodeRestriction,DenyServiceExternalIPs/' /etc/kubernetes/manifests/kube-apiserver.yaml"
