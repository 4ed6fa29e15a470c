# You swapped the two suffixes of the rewrite rule.
KUBE_EDITOR="sed -i 's/^        ready/&\n        rewrite name suffix .svc.cluster.local .svc.__OLD__ answer auto/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
