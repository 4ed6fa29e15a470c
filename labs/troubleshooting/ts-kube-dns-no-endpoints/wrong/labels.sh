# You relabeled the Pods to match the wrong selector.
#breaks 2, constraints
kubectl label pods -n kube-system -l k8s-app=kube-dns k8s-app=__LABEL__ --overwrite
kubectl scale deployment coredns -n kube-system --replicas=2
