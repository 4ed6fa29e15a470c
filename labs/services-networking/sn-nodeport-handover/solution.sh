# Find the Service that has the node port, and the port of the new Pods
kubectl get services -A
#> (\S+) +NodePort .* (\S+:__PORT__/TCP)
kubectl describe deployment seeds -n __NS__
#> ^Selector:|^ +Port:

# Write its name, and release the port
# When you change the type to `ClusterIP`, the API server removes the node port and keeps the cluster IP.
echo __OLDNS__/__OLD__ > previous.txt
kubectl patch service __OLD__ -n __OLDNS__ -p '{"spec":{"type":"ClusterIP"}}'

# Generate the new Service, and set its node port
# `kubectl expose` copies the Deployment's whole selector, but has no flag for the node port.
#docs Choosing your own port
kubectl expose deployment seeds -n __NS__ --type=NodePort --port=80 --target-port=8080 --dry-run=client -o yaml > service.yaml
kubectl patch --local -f service.yaml -o yaml -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}' | kubectl apply -f -

# Verify both Services
# The older Service must have endpoints, but no node port or external IP. The new one needs the Deployment's whole selector.
kubectl describe service __OLD__ -n __OLDNS__
#> ^(?:Type|External IPs|NodePort|Endpoints):
sleep 5
kubectl describe service seeds -n __NS__
#> ^(?:Selector|NodePort|Endpoints):
curl -s node01:__PORT__
#> spring catalog
cat previous.txt
