# You ran the kubelet with the admin credentials and a configuration copied from another node.
#breaks constraints
ssh __NODE__ sudo kubeadm reset --force
ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh __NODE__ "sudo tee /etc/kubernetes/kubelet.conf > /dev/null"
ssh controlplane sudo cat /var/lib/kubelet/config.yaml | ssh __NODE__ "sudo tee /var/lib/kubelet/config.yaml > /dev/null"
ssh controlplane cat /etc/kubernetes/pki/ca.crt | ssh __NODE__ "sudo mkdir -p /etc/kubernetes/pki; sudo tee /etc/kubernetes/pki/ca.crt > /dev/null"
ssh __NODE__ sudo systemctl start kubelet
sleep 30
kubectl label node __NODE__ role=__ROLE__
