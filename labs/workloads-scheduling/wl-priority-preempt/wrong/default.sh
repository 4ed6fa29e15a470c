# You set globalDefault, so every new Pod without a PriorityClass gets this priority.
#breaks constraints
kubectl create priorityclass __CLASS__ --value="$((__TOP__ - 1))" --global-default
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__CLASS__"}}}}'
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
