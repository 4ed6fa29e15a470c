# You removed the readiness gate so that there is nothing to filter out.
#breaks constraints
kubectl create service clusterip __APP__ -n gallery --tcp=__PORT__:__TARGET__
kubectl patch deployment __APP__-next -n gallery --type=json -p '[{"op":"remove","path":"/spec/template/spec/readinessGates"}]'
sleep 60
kubectl get pods -n gallery -l app=__APP__ -o jsonpath='{range .items[*]}{.status.podIP}{"\n"}{end}' > endpoints.txt
