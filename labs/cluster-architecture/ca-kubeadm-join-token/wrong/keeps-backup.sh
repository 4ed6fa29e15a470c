# You kept a copy of the abandoned cluster's certificates and keys on the node.
ssh __NODE__ sudo cp -r /etc/kubernetes /etc/kubernetes.old
ssh controlplane sudo kubeadm token list
ssh controlplane sudo kubeadm token create --print-join-command > join.sh
ssh __NODE__ sudo kubeadm reset --force
ssh __NODE__ "sudo $(cat join.sh)"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=90s
kubectl label node __NODE__ role=__ROLE__
