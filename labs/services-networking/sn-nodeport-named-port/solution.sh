# Add the named port to the container
#docs Port definitions
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__APP__","ports":[{"name":"__NAME__","containerPort":__PORT__}]}]}}}}'
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Generate the Service, and set its node port
# `kubectl expose` copies the Deployment's selector, but has no flag for the node port.
#docs Choosing your own port
kubectl expose deployment __APP__ -n __NS__ --name=__APP__-svc --type=NodePort --port=80 --target-port=__NAME__ --dry-run=client -o yaml > service.yaml
kubectl patch --local -f service.yaml -o yaml -p '{"spec":{"ports":[{"port":80,"nodePort":__NODE__}]}}' | kubectl apply -f -

# Verify that the name resolves to port __PORT__, and that the node port responds
sleep 5
kubectl describe service __APP__-svc -n __NS__
#> ^(?:TargetPort|NodePort|Endpoints):
curl -s node01:__NODE__
#> welcome
