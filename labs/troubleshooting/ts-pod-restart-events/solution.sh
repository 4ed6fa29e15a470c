# Find the Pod on each node
kubectl get pods -n __NS__ -o wide
#> (NODE) +NOMINATED
old=$(kubectl get pods -n __NS__ --field-selector spec.nodeName=__FIRST__ -o jsonpath='{.items[0].metadata.name}')
kept=$(kubectl get pods -n __NS__ --field-selector spec.nodeName=__SECOND__ -o jsonpath='{.items[0].metadata.name}')

# Delete the Pod on __FIRST__, and save the Events
# The other Pod has no recent Events yet, so no filter is needed. Save them before the next step.
kubectl delete pod $old -n __NS__
sleep 15
kubectl get events -n __NS__ --sort-by=.metadata.creationTimestamp > pod-deleted.log

# Stop the container on __SECOND__
# The inner command prints the container's ID. You can also copy it from `sudo crictl ps`.
ssh __SECOND__ 'sudo crictl stop $(sudo crictl ps -q --name __AGENT__)'

# Save the Events of that Pod only
sleep 15
kubectl get events -n __NS__ --field-selector involvedObject.name=$kept > container-stopped.log

# Verify both files
# The first file must name two Pods, and the second only one.
cat pod-deleted.log
#> (REASON|OBJECT)
cat container-stopped.log
#> (REASON|OBJECT)
