# You relabeled the Pods, so the ReplicaSet replaces them with Pods that have the new label.
#breaks 1
kubectl label pods -n __NS__ -l app=__APP__ release=__OLD__ --overwrite
