# You only labeled and tainted a worker node, which runs no control plane components.
#breaks 1
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command)"
kubectl label node __NODE__ node-role.kubernetes.io/control-plane=
kubectl taint node __NODE__ node-role.kubernetes.io/control-plane:NoSchedule
sleep 30
