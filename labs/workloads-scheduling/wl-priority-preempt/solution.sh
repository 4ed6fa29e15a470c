# Find the highest user-defined value
# The two `system-` classes are built in, so the highest user-defined class is `gale`.
kubectl get priorityclasses --sort-by=.value
#> (VALUE)

# Create the PriorityClass
# Its value is __TOP__ − 1 = ${value}. By default, a class can preempt and is not the global default.
value=$((__TOP__ - 1))
kubectl create priorityclass __CLASS__ --value=$value

# Set the class in the Pod template
#docs Pod priority
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__CLASS__"}}}}'

# Verify that the Pod runs
# It has preempted a `hold` Pod, whose replacement is now Pending.
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out
kubectl get pods -n __NS__
#> __APP__.*Running|hold.*Pending
