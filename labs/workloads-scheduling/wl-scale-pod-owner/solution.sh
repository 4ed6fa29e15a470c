kubectl get pods -A -o custom-columns='NAMESPACE:.metadata.namespace,NAME:.metadata.name,QUEUE:.metadata.labels.queue,OWNER:.metadata.ownerReferences[0].kind'
kubectl scale statefulset __STORE__ -n __NS__ --replicas=__KEPT__
kubectl scale deployment __OWNER__ -n __NS__ --replicas=__WANTED__
