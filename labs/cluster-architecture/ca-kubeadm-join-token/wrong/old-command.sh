# You used the old command, whose token has expired.
#breaks 2
ssh __NODE__ sudo kubeadm reset --force
ssh __NODE__ "sudo $(ssh controlplane sudo cat /root/join.sh)"
kubectl label node __NODE__ role=__ROLE__
