# You ignored the preflight errors without changing the kernel.
ssh __NODE__ sudo kubeadm init phase preflight --ignore-preflight-errors=all
