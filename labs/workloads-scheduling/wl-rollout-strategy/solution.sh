# Change the strategy first
# It is not part of the Pod template, so this starts no rollout.
#docs Rolling Update Deployment
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'

# Pause the Deployment, make both changes, and resume it
# Without the pause, each `kubectl set` would create a revision.
kubectl rollout pause deployment __APP__ -n __NS__
kubectl set image deployment __APP__ -n __NS__ band=nginx:__VERSION__
kubectl set env deployment __APP__ -n __NS__ __VARIABLE__=brass-first
kubectl rollout resume deployment __APP__ -n __NS__

# Verify that the rollout completes with one new revision
kubectl rollout status deployment __APP__ -n __NS__
#> successfully rolled out
kubectl rollout history deployment __APP__ -n __NS__
kubectl describe deployment __APP__ -n __NS__
#> RollingUpdateStrategy|Image:|__VARIABLE__
