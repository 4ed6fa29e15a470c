# Add the search domain and the option to the Deployment
# `dnsConfig` is merged with the default settings, so the existing search domains remain. The value must be a string.
#docs Pod's DNS Config
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"dnsConfig":{"searches":["__FAR__.svc.cluster.local"],"options":[{"name":"ndots","value":"__NDOTS__"}]}}}}}'
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Change the DNS policy of the Pod
# On the host network, `ClusterFirst` falls back to the node's resolver. The field is immutable, so recreate the Pod.
#docs Pod's DNS Policy
kubectl get pod __HOST__ -n __NS__ -o yaml > pod.yaml
sed -i 's/dnsPolicy: ClusterFirst$/dnsPolicy: ClusterFirstWithHostNet/' pod.yaml
kubectl replace --force -f pod.yaml

# Verify the resolver settings and the short names
# `roost` is a Service in `__NS__`. BusyBox `nslookup` also prints an error for each search domain that does not have the name.
sleep 10
kubectl exec deploy/__APP__ -n __NS__ -- cat /etc/resolv.conf
kubectl exec deploy/__APP__ -n __NS__ -- nslookup mailbox 2>&1 || true
#> ^Name:|^Address: [\d.]+$
kubectl exec __HOST__ -n __NS__ -- nslookup roost 2>&1 || true
#> ^Name:|^Address: [\d.]+$
kubectl get pod __HOST__ -n __NS__ -o yaml | grep -E ' (hostNetwork|dnsPolicy):'
