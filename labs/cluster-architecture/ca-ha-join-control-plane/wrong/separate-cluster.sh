# You created a separate cluster instead of joining the existing one.
ssh __NODE__ sudo kubeadm init
sleep 30
