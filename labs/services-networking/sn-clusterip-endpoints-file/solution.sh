# Look at the Pods and their labels
# They belong to two Deployments. `kubectl expose` would copy the selector of one, including `track`, and miss the other's Pods.
kubectl get pods -n gallery -l app=__APP__ -L track
#> (TRACK)

# Create the Service
# `kubectl create service` generates the selector `app=__APP__`, which is the one you need.
kubectl create service clusterip __APP__ -n gallery --tcp=__PORT__:__TARGET__

# Write the addresses of the ready endpoints
# The EndpointSlice also lists the Pod that is not ready, so filter on `conditions.ready`. `range` prints one line for each endpoint.
kubectl get endpointslices -n gallery -l kubernetes.io/service-name=__APP__ \
  -o jsonpath='{range .items[*].endpoints[?(@.conditions.ready==true)]}{.addresses[0]}{"\n"}{end}' > endpoints.txt

# Verify the file and the Service
# `describe` shows only the ready endpoints.
cat endpoints.txt
kubectl describe service __APP__ -n gallery
#> ^(?:Selector|Port|Endpoints):
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __APP__.gallery:__PORT__ 2>&1
#> tiles
