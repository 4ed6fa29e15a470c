# Find the selector of the headless Service
kubectl get service trunks -n exchange -o wide
#> (CLUSTER-IP|SELECTOR)

# Generate the Pod, and set its hostname and subdomain
# The Pod needs the label that the Service selects, and the Service's name as its `subdomain`.
#docs Pod's hostname and subdomain fields
kubectl run line-c -n exchange --image=nginx:1.29 -l app=trunk --dry-run=client -o yaml > pod.yaml
kubectl patch --local -f pod.yaml -o yaml -p '
spec:
  hostname: __NEW__
  subdomain: trunks
' | kubectl apply -f -

# Look up the port's name, the hostname and the IP address
kubectl describe service directory -n __NS__
#> ^Port:
kubectl get pod line-b -n exchange -o yaml | grep -E '(hostname|subdomain): '
kubectl get pod switchboard -n __NS__ -o wide
#> (IP) +NODE

# Write the four names
# An SRV record is `_PORT._PROTOCOL.` followed by the Service's name. An IP-based name has dashes for dots (`${dashed}`), and `pod` in place of `svc`.
dashed=$(kubectl get pod switchboard -n __NS__ -o jsonpath='{.status.podIP}' | tr . -)
cat > names.txt <<EOF
directory.__NS__.svc.cluster.local
_lookup._tcp.directory.__NS__.svc.cluster.local
__HOSTNAME__.trunks.exchange.svc.cluster.local
$dashed.__NS__.pod.cluster.local
EOF

# Verify that the names resolve
# The file must have exactly the names that you look up.
cat names.txt
sleep 10
kubectl exec switchboard -n __NS__ -- nslookup __NEW__.trunks.exchange.svc.cluster.local
#> ^Name:|^Address: [\d.]+$
kubectl exec switchboard -n __NS__ -- nslookup -type=srv _lookup._tcp.directory.__NS__.svc.cluster.local
#> (service = .*)
kubectl exec switchboard -n __NS__ -- nslookup __HOSTNAME__.trunks.exchange.svc.cluster.local
#> ^Address: [\d.]+$
kubectl exec switchboard -n __NS__ -- nslookup $dashed.__NS__.pod.cluster.local
#> ^Address: [\d.]+$
