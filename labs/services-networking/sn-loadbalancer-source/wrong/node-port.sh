# You created a NodePort Service, which has no external IP address.
#breaks 1
kubectl expose deployment kiosk -n square --name=kiosk-lb --type=NodePort --port=80 --target-port=__PORT__
kubectl patch service kiosk-lb -n square -p '{"spec":{"externalTrafficPolicy":"Local"}}'
kubectl get nodes node01 -o jsonpath="{.status.addresses[0].address}" > lb.txt
