# You deleted the DaemonSet. The crashes stop, but nothing programs the Service rules.
kubectl delete daemonset kube-proxy -n kube-system
sleep 30
