# Find out why the Pods are Pending
# The scheduler's event counts the rejected nodes by reason, but does not name them.
kubectl get pods -n __NS__
#> (STATUS)
pod=$(kubectl get pods -n __NS__ --field-selector status.phase=Pending -o jsonpath='{.items[0].metadata.name}')
kubectl describe pod $pod -n __NS__
#> default-scheduler +(0/3 nodes are available[^.]*)

# Check the nodes
# `node01` is cordoned, and `node02` has a maintenance taint. The taint of the control plane node is normal.
kubectl describe nodes | grep -E '^(Name|Taints|Unschedulable):'
#> .

# Undo both changes
# A trailing `-` removes the taints with that key.
kubectl uncordon node01
kubectl taint node node02 __KEY__-

# Verify the nodes and the replicas
sleep 20
kubectl describe nodes node01 node02 | grep -E '^(Name|Taints|Unschedulable):'
kubectl get deployment __APP__ -n __NS__
#> __REPLICAS__/__REPLICAS__
