# You recreated the Service, which gets a different cluster IP that Pods do not use.
#breaks 1, constraints
kubectl delete service kube-dns -n kube-system
kubectl expose deployment coredns -n kube-system --name=kube-dns --port=53 --protocol=UDP
kubectl scale deployment coredns -n kube-system --replicas=2
