# You ran the command on the wrong node.
#breaks 1
ssh controlplane sudo systemctl enable --now kubelet
sleep 30
