# Removes the container instead of stopping it, and separates the events afterward.
pod_on() { kubectl get pods -n __NS__ --field-selector spec.nodeName=$1 -o jsonpath='{.items[0].metadata.name}'; }
kept=$(pod_on __SECOND__)
kubectl delete pod -n __NS__ $(pod_on __FIRST__)
sleep 15
ssh __SECOND__ 'sudo crictl rm -f $(sudo crictl ps -q --name __AGENT__)'
sleep 15
kubectl events -n __NS__ | grep -v $kept > pod-deleted.log
kubectl events -n __NS__ --for pod/$kept > container-stopped.log
