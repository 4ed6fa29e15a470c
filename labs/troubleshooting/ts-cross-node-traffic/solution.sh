# Test each Pod from the Pod on the other node
# Use Pod IP addresses, which rules out DNS and the Service. A timeout suggests that packets are dropped.
kubectl get pods -n tidewatch -o wide
#> (IP +NODE)
north=$(kubectl get pods -n tidewatch -l pier=north -o jsonpath='{.items[0].status.podIP}')
south=$(kubectl get pods -n tidewatch -l pier=south -o jsonpath='{.items[0].status.podIP}')
kubectl exec deploy/north -n tidewatch -- curl -sSI -m 3 $south 2>&1
#> ^curl:
kubectl exec deploy/south -n tidewatch -- curl -sSI -m 3 $north 2>&1
#> ^curl:

# Find out how Pod traffic travels between nodes
# flannel is running, and uses a VXLAN tunnel. On Linux, its default port is UDP 8472.
kubectl get daemonsets -A
#> (NAME|DESIRED|READY)
kubectl describe configmaps -n kube-flannel
#> Backend|vxlan

# Read the firewall rules of both nodes
# A port was blocked on one of them today. Besides TCP port __CLOSED__, `__MACHINE__` drops the tunnel's port.
ssh node01 sudo iptables -S INPUT
#> ^-P|DROP
ssh node02 sudo iptables -S INPUT
#> ^-P|DROP

# Delete only the rule for the tunnel
# Repeat the rule with `-D` in place of `-A`.
ssh __MACHINE__ sudo iptables -D INPUT -p udp --dport 8472 -j DROP

# Verify that the TCP port is still blocked, and that the Pods reach each other
ssh __MACHINE__ sudo iptables -S INPUT
#> DROP
kubectl exec deploy/north -n tidewatch -- curl -sSI -m 3 $south
#> 200 OK
kubectl exec deploy/south -n tidewatch -- curl -sSI -m 3 $north
#> 200 OK
