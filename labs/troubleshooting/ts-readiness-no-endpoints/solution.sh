# Check the Service and its Pods
# The Pods are running but not ready, so the Service has no endpoints to use.
kubectl describe service __APP__ -n __NS__
#> ^(?:Selector|Endpoints):
kubectl get pods -n __NS__ -l app=__APP__

# Find out why the readiness probe fails
# The probe requests `__ASKED__` and gets a 404. The application's log names the right path.
pod=$(kubectl get pods -n __NS__ -l app=__APP__ -o jsonpath='{.items[0].metadata.name}')
kubectl describe pod $pod -n __NS__
#> (Readiness: +http-get \S+)
#> (Readiness probe failed.*)
kubectl logs deploy/__APP__ -n __NS__ 2>&1
#> health endpoint

# Correct the path of the probe
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"__PATH__"}]'
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Verify that the Service has three endpoints and responds
# The probe must be an `http-get` of the health endpoint.
kubectl describe deployment __APP__ -n __NS__ | grep Readiness
kubectl describe service __APP__ -n __NS__
#> ^Endpoints:
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __APP__.__NS__ 2>&1
#> catalog
