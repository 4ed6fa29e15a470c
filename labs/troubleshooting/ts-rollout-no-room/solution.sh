# Find out why the rollout hangs
# The strategy starts a fourth Pod before it deletes an old one, and that Pod does not fit.
kubectl describe deployment kiln -n __NS__
#> ^RollingUpdateStrategy:
kubectl get pods -n __NS__ -l app=kiln
#> (STATUS)
pod=$(kubectl get pods -n __NS__ --field-selector status.phase=Pending -o jsonpath='{.items[0].metadata.name}')
kubectl describe pod $pod -n __NS__
#> (0/3 nodes are available).*?(1 Insufficient memory)

# Read the node's allocatable memory and the requests
# Allocatable is ${kibibytes}Ki / 1024 = ${allocatable}Mi. The Pods request ${requested}Mi, of which 3 × 750Mi belong to `kiln`, so the others request ${others}Mi.
kubectl describe node node02
#> ^Capacity:|^Allocatable:|^  memory:
#> ^Allocated resources:|^  Resource +Requests|^  memory +\d+Mi
#> (kiln-\S+).*?(750Mi)
kibibytes=$(kubectl get node node02 -o jsonpath='{.status.allocatable.memory}' | tr -d Ki)
allocatable=$((kibibytes / 1024))
requested=$(kubectl describe node node02 | awk '$1 == "memory" {print $2}' | tr -d Mi)
others=$((requested - 3 * 750))

# Lower the request
# Three replicas and one surge Pod share the rest: (${allocatable}Mi − ${others}Mi) / 4 = ${memory}Mi, rounded down. Scale to 0 first, because the old Pods keep their larger requests.
memory=$(((allocatable - others) / 4))
kubectl scale deployment kiln -n __NS__ --replicas=0
kubectl set resources deployment kiln -n __NS__ --requests=memory=${memory}Mi
kubectl scale deployment kiln -n __NS__ --replicas=3
kubectl rollout status deployment kiln -n __NS__
#> successfully

# Verify that a rolling update now completes
# The memory left on the node should be just enough for one more Pod.
kubectl rollout restart deployment kiln -n __NS__
kubectl rollout status deployment kiln -n __NS__ --timeout=60s
#> successfully
kubectl get deployment kiln -n __NS__
#> 3/3
sleep 10
kubectl describe node node02
#> ^ +\S+ +(kiln\S+) .*? (\d+Mi \(\d+%\))|^ +(memory +\d+Mi \(\d+%\))
