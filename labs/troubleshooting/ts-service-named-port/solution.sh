# Repeat the request, and check the Service
# The target port `stats` resolves to __STATS__, but the application listens on __WEB__.
kubectl exec visitor -n default -- wget -qO- -T 3 __APP__.__NS__ 2>&1
#> ^wget
kubectl describe service __APP__ -n __NS__
#> ^(?:Port|TargetPort|Endpoints):

# Declare the named port in the Deployment
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/ports/-","value":{"containerPort":__WEB__,"name":"__NAME__"}}]'
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Point the Service to that name
kubectl patch service __APP__ -n __NS__ -p '{"spec":{"ports":[{"port":80,"targetPort":"__NAME__"}]}}'

# Verify the endpoints and the request
sleep 5
kubectl describe service __APP__ -n __NS__
#> ^(?:TargetPort|Endpoints):
kubectl exec visitor -n default -- wget -qO- -T 3 __APP__.__NS__
