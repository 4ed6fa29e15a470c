# You ignored the preflight errors without changing the kernel.
#breaks 1, 2
ssh __NODE__ sudo kubeadm init phase preflight --ignore-preflight-errors=all
