# You only restarted flannel, which was healthy.
#breaks 1
kubectl rollout restart daemonset kube-flannel-ds -n kube-flannel
kubectl rollout restart deployment coredns -n kube-system
sleep 60
