# Alternative: Remove the `nodeSelector` from the flannel DaemonSet. This is better if every node needs the plugin, including nodes that join later, but it restarts flannel on all nodes.
kubectl patch daemonset kube-flannel-ds -n kube-flannel --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
kubectl rollout status daemonset kube-flannel-ds -n kube-flannel
