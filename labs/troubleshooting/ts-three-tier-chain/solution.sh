# Request the page, and check the Pods
# `web` responds with 502, so the next tier fails. `api` cannot start because it reads the key `__KEY__`, and the Secret has only `password`.
kubectl exec deploy/web -n __NS__ -- curl -sI web.__NS__
#> ^HTTP
kubectl get pods -n __NS__
#> (READY|STATUS)
kubectl describe pod -n __NS__ -l app=api
#> (Error: couldn't find key.*)
kubectl describe secret store-access -n __NS__
#> bytes

# Correct the key
kubectl patch deployment api -n __NS__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","env":[{"name":"STORE_PASSWORD","valueFrom":{"secretKeyRef":{"name":"store-access","key":"password"}}}]}]}}}}'
kubectl rollout status deployment api -n __NS__
#> successfully

# Test api, and check where it forwards requests
# `api` now runs, but returns 502 itself. `STORE_HOST` names a Service that does not exist.
sleep 5
kubectl exec deploy/web -n __NS__ -- curl -sI api
#> ^HTTP
kubectl set env deployment api -n __NS__ --list
#> ^STORE_HOST
kubectl get services -n __NS__
#> (PORT\(S\))

# Correct the host name
kubectl set env deployment api -n __NS__ STORE_HOST=store.__NS__.svc.cluster.local
kubectl rollout status deployment api -n __NS__
#> successfully

# Test store, and compare its ports
# The Service has endpoints on port 8000, but nginx listens on __PORT__.
kubectl exec deploy/web -n __NS__ -- curl -sSI store 2>&1
#> ^curl:
kubectl describe service store -n __NS__
#> ^(?:TargetPort|Endpoints):
kubectl get configmaps -n __NS__
kubectl describe configmap store-config -n __NS__
#> listen

# Correct the target port
kubectl patch service store -n __NS__ -p '{"spec":{"ports":[{"port":80,"targetPort":__PORT__}]}}'

# Verify that the page shows the items
# The host must be the full name of `store`, and the password must come from the Secret.
sleep 5
kubectl exec deploy/web -n __NS__ -- curl -s web.__NS__
#> for sale
kubectl set env deployment api -n __NS__ --list
