# You deleted the second Pod instead of stopping its container.
pod_on() { kubectl get pods -n __NS__ --field-selector spec.nodeName=$1 -o jsonpath='{.items[0].metadata.name}'; }
kept=$(pod_on __SECOND__)
kubectl delete pod -n __NS__ $(pod_on __FIRST__)
sleep 15
kubectl get events -n __NS__ --sort-by=.metadata.creationTimestamp > pod-deleted.log
kubectl delete pod -n __NS__ $kept
sleep 15
kept=$(pod_on __SECOND__)
kubectl get events -n __NS__ --field-selector involvedObject.name=$kept > container-stopped.log
