# You created a separate cluster instead of joining the existing one.
#breaks 1
ssh __NODE__ sudo kubeadm init
sleep 30
