# The file lists kube-proxy as a static Pod, like the control plane components.
#breaks 1
ssh controlplane "cat > components.txt" <<'EOF'
kubelet=systemd
etcd=static-pod
kube-scheduler=static-pod
kube-proxy=static-pod
coredns=deployment
__STATIC__=static-pod
__DAEMON__=daemonset
__DEPLOYED__=deployment
EOF
