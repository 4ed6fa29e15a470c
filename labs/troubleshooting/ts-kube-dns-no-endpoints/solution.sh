# Try a lookup, and check the DNS Service
# Pods send their queries to the Service `kube-dns`, which has no endpoints on any port.
kubectl exec client -n __NS__ -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> timed out
kubectl describe service kube-dns -n kube-system
#> ^(?:Selector|Endpoints):|^Port:

# Compare the selector with the labels of CoreDNS
# The Pods have `k8s-app=kube-dns`. There is also only one replica.
kubectl get deployment coredns -n kube-system -o wide
#> (READY|SELECTOR)

# Correct the selector, and add a replica
kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
kubectl scale deployment coredns -n kube-system --replicas=2
kubectl rollout status deployment coredns -n kube-system
#> successfully

# Verify that the Service has two endpoints, and that names resolve
kubectl get endpointslices -n kube-system -l kubernetes.io/service-name=kube-dns
#> (ENDPOINTS)
kubectl exec client -n __NS__ -- nslookup kubernetes.default.svc.cluster.local
#> ^Name:|^Address: [\d.]+$
