# Repeat the request, and check the Service
# It has no endpoints although the Pods are ready, so suspect the selector.
kubectl exec client -n __NS__ -- wget -qO- -T 3 __APP__:__PORT__ 2>&1
#> ^wget
kubectl describe service __APP__ -n __NS__
#> ^(?:Selector|Endpoints):

# Compare the selector with the labels of the Pods
# The label `release` is now `__NEW__`. The Pod of `__APP__-board` has it too, so only `app` identifies the right Pods.
kubectl get pods -n __NS__ -L app,release
#> (APP|RELEASE)

# Select the Pods by their app label
# `set selector` replaces the whole selector. Without `release`, it also matches the next release.
kubectl set selector service __APP__ -n __NS__ app=__APP__

# Verify that the Service has three endpoints and responds
sleep 5
kubectl describe service __APP__ -n __NS__
#> ^(?:Selector|Endpoints):
kubectl exec client -n __NS__ -- wget -qO- -T 3 __APP__:__PORT__
