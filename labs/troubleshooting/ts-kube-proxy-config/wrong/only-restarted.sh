# You only restarted kube-proxy. The new Pods load the same invalid configuration.
kubectl rollout restart daemonset kube-proxy -n kube-system
sleep 60
