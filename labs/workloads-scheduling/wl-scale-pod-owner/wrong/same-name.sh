# You scaled the Deployment that has the same name as the StatefulSet.
#breaks 1, constraints
kubectl scale deployment __STORE__ -n __NS__ --replicas=__KEPT__
kubectl scale deployment __OWNER__ -n __NS__ --replicas=__WANTED__
