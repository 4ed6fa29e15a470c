# You only restarted flannel, which was healthy.
kubectl rollout restart daemonset kube-flannel-ds -n kube-flannel
kubectl rollout restart deployment coredns -n kube-system
sleep 60
