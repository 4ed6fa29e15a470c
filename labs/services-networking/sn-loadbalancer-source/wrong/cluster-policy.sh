# You kept the default traffic policy, which replaces the source IP address.
kubectl expose deployment kiosk -n square --name=kiosk-lb --type=LoadBalancer --port=80 --target-port=__PORT__
sleep 2
kubectl get service kiosk-lb -n square -o jsonpath="{.status.loadBalancer.ingress[0].ip}" > lb.txt
