# Find out why the containers are killed
# `OOMKilled` means that a container exceeded its memory limit. The application needs __NEEDS__Mi, and the limit is 128Mi.
kubectl get pods -n __NS__
#> (READY|STATUS|RESTARTS)
pod=$(kubectl get pods -n __NS__ -l app=__APP__ -o jsonpath='{.items[0].metadata.name}')
kubectl describe pod $pod -n __NS__
#> Last State|Reason: +OOM|Exit Code|Limits:|memory: +128Mi

# Find the highest limit that the namespace allows
kubectl describe limitrange -n __NS__
#> ^(Type.*Default Limit)|^(Container.*128Mi)

# Raise the limit
# 240Mi leaves room for the overhead, and is below the maximum of 256Mi. The request tells the scheduler what the application really uses.
kubectl set resources deployment __APP__ -n __NS__ --limits=memory=240Mi --requests=memory=__NEEDS__Mi
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Verify that both replicas run without restarts
sleep 45
kubectl get pods -n __NS__
#> 1/1 +Running +0
