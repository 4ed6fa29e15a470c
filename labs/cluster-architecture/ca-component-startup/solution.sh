ssh controlplane 'systemctl is-active kubelet; sudo ls /etc/kubernetes/manifests'
kubectl get pods -n kube-system -o custom-columns='NAME:.metadata.name,OWNER:.metadata.ownerReferences[0].kind'
cat > components.txt <<'EOF'
kubelet=systemd
etcd=static-pod
kube-scheduler=static-pod
kube-proxy=daemonset
coredns=deployment
__STATIC__=static-pod
__DAEMON__=daemonset
__DEPLOYED__=deployment
EOF
