# The memory that the other Pods leave unrequested, in Mi, is shared by 3 replicas and 1 surge Pod.
allocatable=$(kubectl get node node02 -o jsonpath='{.status.allocatable.memory}' | tr -d Ki)
requested=$(kubectl describe node node02 | awk '$1 == "memory" {print $2}' | tr -d Mi)
free=$((allocatable / 1024 - requested + 3 * 750))
kubectl scale deployment kiln -n __NS__ --replicas=0
kubectl set resources deployment kiln -n __NS__ --requests=memory=$((free / 4))Mi
kubectl scale deployment kiln -n __NS__ --replicas=3
kubectl rollout status deployment kiln -n __NS__
