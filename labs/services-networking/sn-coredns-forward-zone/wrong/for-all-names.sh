# You forwarded every query to a server that only knows one zone.
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
KUBE_EDITOR="sed -i 's,forward . /etc/resolv.conf,forward . 10.96.8.53,'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
