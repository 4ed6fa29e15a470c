# Read the conditions of the HorizontalPodAutoscaler
# It refers to a Deployment that does not exist.
kubectl describe hpa __APP__ -n __NS__
#> (AbleToScale +False +FailedGetScale) .*(deployments.* not found)
kubectl get deployments -n __NS__

# Correct the name in scaleTargetRef
kubectl patch hpa __APP__ -n __NS__ --type=merge -p '{"spec":{"scaleTargetRef":{"name":"__APP__"}}}'

# Read the conditions again
# The Deployment is found now, but one of its containers has no CPU request.
sleep 20
kubectl describe hpa __APP__ -n __NS__
#> (ScalingActive +False) .*(missing request for cpu in container \S+)

# Set the request of that container
# Without `-c`, the command would also overwrite the request of the other container.
kubectl set resources deployment __APP__ -n __NS__ -c __SIDECAR__ --requests=cpu=__REQUEST__

# Verify that TARGETS shows a percentage
# The new Pods need some time to report metrics.
sleep 75
kubectl get hpa __APP__ -n __NS__
#> (Deployment/\S+) +(cpu: \d+%/\S+)
