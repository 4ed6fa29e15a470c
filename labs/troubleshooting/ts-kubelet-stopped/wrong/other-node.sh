# You ran the command on the wrong node.
ssh controlplane sudo systemctl enable --now kubelet
sleep 30
