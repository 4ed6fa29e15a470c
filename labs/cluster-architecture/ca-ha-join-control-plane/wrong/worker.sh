# You ran the printed command without --control-plane and a certificate key, which joins a worker node.
#breaks 1
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command)"
sleep 30
