# You only restarted kube-proxy. The new Pods load the same invalid configuration.
#breaks 1
kubectl rollout restart daemonset kube-proxy -n kube-system
sleep 60
