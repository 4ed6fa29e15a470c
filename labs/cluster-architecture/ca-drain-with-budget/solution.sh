# Look at the budget
# It requires 2 available Pods and the Deployment has only 2, so it allows no eviction.
kubectl get pdb -n __SPACE__
kubectl get deployment __APP__ -n __SPACE__

# Cordon the node, and add a replica
# Cordon first, so that the new Pod starts on another node.
kubectl cordon __NODE__
kubectl scale deployment __APP__ -n __SPACE__ --replicas=3
kubectl rollout status deployment __APP__ -n __SPACE__
#> successfully rolled out

# Drain the node
# `--force` accepts the loss of `stray`, which has no controller, and `--delete-emptydir-data` the loss of emptyDir data.
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force 2>&1
#> drained

# Verify that the node is unschedulable, and runs only DaemonSet Pods
# Every Deployment must still have all of its replicas.
kubectl rollout status deployment __APP__ -n __SPACE__
#> successfully rolled out
kubectl get nodes
#> (STATUS)
kubectl get pods -A --field-selector spec.nodeName=__NODE__
#> \b(NAME|STATUS)\b
kubectl get deployments -n __SPACE__
