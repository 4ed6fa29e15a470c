# Expose the Deployment
kubectl expose deployment kiosk -n square --name=kiosk-lb --type=LoadBalancer --port=80 --target-port=__PORT__

# Preserve the source IP address
# With `Local`, a node forwards requests only to its own Pods, so it need not replace the client's address.
#docs Preserving the client source IP
kubectl patch service kiosk-lb -n square -p '{"spec":{"externalTrafficPolicy":"Local"}}'

# Write the external IP address
sleep 5
kubectl get service kiosk-lb -n square
#> (TYPE|EXTERNAL-IP)
address=$(kubectl get service kiosk-lb -n square -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
echo $address > lb.txt

# Verify that the application sees this host's address
# The policy must be `Local`, and the file must have the address of the load balancer.
kubectl describe service kiosk-lb -n square
#> ^(?:Type|LoadBalancer Ingress|External Traffic Policy):
cat lb.txt
hostname -I
curl -s $address/clientip
