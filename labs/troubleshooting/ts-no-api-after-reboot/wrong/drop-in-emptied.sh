# You emptied the drop-in, so the kubelet starts without its configuration and runs no static Pods.
#breaks 1, constraints
ssh controlplane "echo | sudo tee __DIRECTORY__/10-kubeadm.conf && sudo systemctl daemon-reload && sudo systemctl restart kubelet"
