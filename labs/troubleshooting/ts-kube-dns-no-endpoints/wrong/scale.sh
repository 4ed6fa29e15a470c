# You only scaled CoreDNS, so the Service still has no endpoints.
#breaks 1
kubectl scale deployment coredns -n kube-system --replicas=2
kubectl rollout restart deployment coredns -n kube-system
