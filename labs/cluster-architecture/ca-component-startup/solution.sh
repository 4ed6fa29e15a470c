# Check whether systemd runs the kubelet
ssh controlplane systemctl status kubelet
#> (kubelet.service - .*)|(Active: active \(running\))

# List the owner of each system Pod
# The mirror Pod of a static Pod is owned by its Node. A ReplicaSet means that a Deployment manages the Pod.
ssh controlplane "kubectl get pods -n kube-system -o custom-columns='NAME:.metadata.name,OWNER:.metadata.ownerReferences[0].kind'"
#> ^(?:etcd|kube-scheduler|kube-proxy|coredns|disk-probe|log-relay|time-audit)

# Write the results
ssh controlplane "cat > components.txt" <<'EOF'
kubelet=systemd
etcd=static-pod
kube-scheduler=static-pod
kube-proxy=daemonset
coredns=deployment
__STATIC__=static-pod
__DAEMON__=daemonset
__DEPLOYED__=deployment
EOF

# Verify that the file lists all eight components
# Each `daemonset` and `deployment` in the file must be in the list with that kind.
ssh controlplane cat components.txt
ssh controlplane kubectl get daemonsets,deployments -n kube-system -o name
