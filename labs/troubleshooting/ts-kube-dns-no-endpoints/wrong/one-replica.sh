# DNS works, but with only one replica.
#breaks 2
kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
