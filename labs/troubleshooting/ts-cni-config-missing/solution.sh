# Find out why the node is NotReady
# The kubelet is reporting, but the node has no Pod network.
kubectl describe node __NODE__
#> ^ +(Ready +False).*(cni plugin not initialized)

# Look for the network plugin's Pod on the node
# The cluster uses flannel. Its DaemonSet has a node selector that matches only two of the three nodes.
kubectl get daemonsets -A
#> (NAME|DESIRED|NODE SELECTOR)\b
kubectl get pods -n kube-flannel -o wide
#> (STATUS|NODE) +(?:RESTARTS|NOMINATED)

# Compare the selector with the labels of the nodes
# `-L` shows a label as a column. Only `__NODE__` lacks this one.
kubectl get nodes -L __KEY__

# Restore the label
kubectl label node __NODE__ __KEY__=a

# Verify the node, its system Pods and the Pod network
# Each of the two Pods has a Service with the same name.
sleep 45
kubectl get node __NODE__
#> __NODE__ +Ready
kubectl get pods -A --field-selector spec.nodeName=__NODE__
#> (NAME|STATUS)\b
kubectl exec north -n strait -- curl -sI -m 3 south
#> 200 OK
kubectl exec south -n strait -- curl -sI -m 3 north
#> 200 OK
