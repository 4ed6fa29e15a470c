# Capitalizes the API kinds, and puts spaces around the equals signs.
cat > components.txt <<'EOF'
kubelet = systemd
etcd = static Pod
kube-scheduler = static Pod
kube-proxy = DaemonSet
coredns = Deployment
__STATIC__ = static Pod
__DAEMON__ = DaemonSet
__DEPLOYED__ = Deployment
EOF
