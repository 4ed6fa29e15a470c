# You left a copy of the admin kubeconfig on the node.
ssh controlplane sudo kubeadm token list
ssh controlplane sudo kubeadm token create --print-join-command > join.sh
ssh __NODE__ sudo kubeadm reset --force
ssh __NODE__ "sudo $(cat join.sh)"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=90s
kubectl label node __NODE__ role=__ROLE__
ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh __NODE__ 'cat > admin.conf'
