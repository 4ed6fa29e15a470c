# The class has the maximum allowed value, but the built-in classes do not count as the highest.
#breaks 1
kubectl create priorityclass __CLASS__ --value=1000000000
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__CLASS__"}}}}'
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
