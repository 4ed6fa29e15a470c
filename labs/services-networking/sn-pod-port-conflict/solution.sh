# Read the log of the crashed container
# Containers in a Pod share one set of ports, and `captain` already uses port 80.
kubectl logs __POD__ -n __NS__ -c __SECOND__ --previous

# Set the variable, and recreate the Pod
# The environment of a Pod is immutable. Quote the number, because the value must be a string.
kubectl get pod __POD__ -n __NS__ -o yaml > pod.yaml
kubectl patch --local -f pod.yaml --type=json -o yaml -p '[{"op":"add","path":"/spec/containers/1/env","value":[{"name":"__ENV__","value":"__PORT__"}]}]' | kubectl replace --force -f -

# Add the second port to the Service
# A Service with several ports must name each of them.
#docs Multi-port Services
kubectl patch service __POD__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/ports/0/name","value":"captain"},{"op":"add","path":"/spec/ports/-","value":{"name":"__SECOND__","port":__PORT__,"targetPort":__PORT__}}]'

# Verify that both containers are ready and respond through the Service
sleep 15
kubectl get pod __POD__ -n __NS__
#> 2/2
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __POD__.__NS__:80 2>&1
#> captain of
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __POD__.__NS__:__PORT__ 2>&1
#> __SECOND__ of
