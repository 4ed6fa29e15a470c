# You added the label to the Pods instead of the node.
#breaks 1
kubectl patch daemonset kube-flannel-ds -n kube-flannel -p '{"spec":{"template":{"metadata":{"labels":{"__KEY__":"a"}}}}}'
sleep 60
