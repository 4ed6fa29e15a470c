# You only restarted CoreDNS. The new Pods load the same invalid Corefile.
kubectl rollout restart deployment coredns -n kube-system
sleep 60
