# Patches the replica counts.
kubectl patch statefulset __STORE__ -n __NS__ -p '{"spec":{"replicas":__KEPT__}}'
kubectl patch deployment __OWNER__ -n __NS__ -p '{"spec":{"replicas":__WANTED__}}'
