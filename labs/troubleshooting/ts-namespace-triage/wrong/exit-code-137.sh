# You named the container that its liveness probe kills.
echo relay > container.txt
kubectl get pods -n __NS__ -l app=planner -o jsonpath='{.items[0].status.initContainerStatuses[1].lastState.terminated.exitCode}' > exit-code.txt
token=$(kubectl get secret dispatch -n __NS__ -o jsonpath='{.data.radio_token}')
kubectl patch secret dispatch -n __NS__ -p "{\"data\":{\"radio-token\":\"$token\"}}"
