# Find the class with the largest value
# The two `system-` classes are built in. Of the others, `gale` has the largest value.
kubectl get priorityclasses --sort-by=.value
#> (VALUE)

# Create the PriorityClass
# Its value is __TOP__ − 1 = ${value}. By default, a class can preempt and is not the global default.
value=$((__TOP__ - 1))
kubectl create priorityclass __CLASS__ --value=$value

# Set the class in the Pod template
#docs Pod priority
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"priorityClassName":"__CLASS__"}}}}'

# Verify the class, and that the Pod runs with it
# It has preempted a `hold` Pod, whose replacement is now Pending.
# The new class must come directly before `gale`, and must not be the global default.
kubectl get priorityclasses --sort-by=.value
#> (VALUE|GLOBAL-DEFAULT|PREEMPTIONPOLICY)
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out
kubectl get pods -n __NS__
#> __APP__.*Running|hold.*Pending
kubectl describe pod -l app=__APP__ -n __NS__ | grep ^Priority
