# You scaled the Pods' direct owner, which the Deployment reverts.
#breaks 2
kubectl scale statefulset __STORE__ -n __NS__ --replicas=__KEPT__
kubectl scale replicaset -l queue=urgent -n __NS__ --replicas=__WANTED__
