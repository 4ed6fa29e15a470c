# You deleted the DaemonSet. The crashes stop, but nothing programs the Service rules.
#breaks 1
kubectl delete daemonset kube-proxy -n kube-system
sleep 30
