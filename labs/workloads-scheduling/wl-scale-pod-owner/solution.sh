# Find the namespace and the owner of the first Pods
# A Deployment has the same name, but these Pods belong to the StatefulSet.
kubectl get pods -A | grep __STORE__
#> (\S+ +__STORE__-\d)\s
kubectl describe pod __STORE__-0 -n __NS__ | grep 'Controlled By'

# Find the owner of the labeled Pods
# They belong to a ReplicaSet, which in turn belongs to a Deployment.
kubectl describe pods -l queue=urgent -n __NS__ | grep 'Controlled By'
replicaset=$(kubectl get pods -l queue=urgent -n __NS__ -o jsonpath='{.items[0].metadata.ownerReferences[0].name}')
kubectl describe replicaset $replicaset -n __NS__ | grep 'Controlled By'

# Scale both workloads
kubectl scale statefulset __STORE__ -n __NS__ --replicas=__KEPT__
kubectl scale deployment __OWNER__ -n __NS__ --replicas=__WANTED__

# Verify the replica counts
sleep 15
kubectl get statefulsets -n __NS__
kubectl get deployments -n __NS__
