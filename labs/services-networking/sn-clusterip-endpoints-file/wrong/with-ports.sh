# You wrote a comma-separated list of addresses with ports.
#breaks 2
kubectl create service clusterip __APP__ -n gallery --tcp=__PORT__:__TARGET__
kubectl get endpoints __APP__ -n gallery --no-headers | awk '{print $2}' > endpoints.txt
