# You only restarted CoreDNS. The new Pods load the same invalid Corefile.
#breaks 1
kubectl rollout restart deployment coredns -n kube-system
sleep 60
