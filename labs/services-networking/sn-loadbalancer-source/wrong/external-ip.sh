# You set an external IP manually instead of requesting a load balancer.
#breaks 1
kubectl expose deployment kiosk -n square --name=kiosk-lb --port=80 --target-port=__PORT__ --external-ip=172.30.2.2
echo 172.30.2.2 > lb.txt
