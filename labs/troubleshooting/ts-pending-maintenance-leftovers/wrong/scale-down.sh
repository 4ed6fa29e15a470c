# You scaled the workload down. No Pods are Pending, but the nodes are still unschedulable.
#breaks 1, constraints
kubectl scale deployment __APP__ -n __NS__ --replicas=2
