# Scale the Deployment to 0
# A rolling update could stall, because the old Pods leave no room for new ones. This also shows what the other Pods on the node request.
kubectl scale deployment __APP__ -n __NS__ --replicas=0

# Read what the node offers, and what is already requested
sleep 10
kubectl describe node node01 | grep -A5 Allocatable:
#> Allocatable|cpu|memory
kubectl describe node node01 | grep -A5 'Allocated resources'
#> Resource +Requests|cpu|memory
usedCpu=$(kubectl describe node node01 | awk '/^Allocated/ {seen = 1} seen && $1 == "cpu" {print $2 + 0}')
usedMemory=$(kubectl describe node node01 | awk '/^Allocated/ {seen = 1} seen && $1 == "memory" {print $2 + 0}')

# Set the requests of the container and the init container
# To leave about 20% free, share 80% of the node: 1600m of CPU and, as 3923728Ki is about 3830Mi, 3060Mi of memory.
# Each Pod gets (1600m − ${usedCpu}m) / __REPLICAS__ ≈ ${cpu}m and (3060Mi − ${usedMemory}Mi) / __REPLICAS__ ≈ ${memory}Mi.
cpu=$(((1600 - usedCpu) / __REPLICAS__))
memory=$(((3060 - usedMemory) / __REPLICAS__))
kubectl patch deployment __APP__ -n __NS__ -p "
spec:
  template:
    spec:
      containers:
      - name: press
        resources:
          requests:
            cpu: ${cpu}m
            memory: ${memory}Mi
      initContainers:
      - name: typeset
        resources:
          requests:
            cpu: ${cpu}m
            memory: ${memory}Mi
"

# Scale the Deployment back up
kubectl scale deployment __APP__ -n __NS__ --replicas=__REPLICAS__

# Verify that all Pods run, and that 75% to 90% of the node is requested
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out
kubectl describe node node01 | grep -A5 'Allocated resources'
#> Resource +Requests|cpu|memory
