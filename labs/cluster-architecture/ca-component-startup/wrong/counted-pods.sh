# The number of Pods does not show how a component is started. Their owners do.
#breaks 1
ssh controlplane "cat > components.txt" <<'EOF'
kubelet=systemd
etcd=static-pod
kube-scheduler=static-pod
kube-proxy=daemonset
coredns=deployment
__STATIC__=static-pod
__DAEMON__=deployment
__DEPLOYED__=daemonset
EOF
