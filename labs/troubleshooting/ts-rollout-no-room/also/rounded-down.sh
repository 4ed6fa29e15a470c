# Leaves a margin of 8%, and does not wait.
allocatable=$(kubectl get node node02 -o jsonpath='{.status.allocatable.memory}' | tr -d Ki)
requested=$(kubectl describe node node02 | awk '$1 == "memory" {print $2}' | tr -d Mi)
free=$((allocatable / 1024 - requested + 3 * 750))
kubectl scale deployment kiln -n __NS__ --replicas=0
kubectl set resources deployment kiln -n __NS__ --requests=memory=$((free * 23 / 100))Mi
kubectl scale deployment kiln -n __NS__ --replicas=3
