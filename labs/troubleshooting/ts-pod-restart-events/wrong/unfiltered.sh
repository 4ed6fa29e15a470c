# You wrote all events of the namespace to the second file.
pod_on() { kubectl get pods -n __NS__ --field-selector spec.nodeName=$1 -o jsonpath='{.items[0].metadata.name}'; }
kept=$(pod_on __SECOND__)
kubectl delete pod -n __NS__ $(pod_on __FIRST__)
sleep 15
kubectl get events -n __NS__ --sort-by=.metadata.creationTimestamp > pod-deleted.log
ssh __SECOND__ 'sudo crictl stop $(sudo crictl ps -q --name __AGENT__)'
sleep 15
kubectl get events -n __NS__ > container-stopped.log
