# You added a static record for a single Service.
#breaks 1
ip=$(kubectl get service web -n garden -o jsonpath='{.spec.clusterIP}')
KUBE_EDITOR="sed -i 's/^        ready/&\n        hosts {\n           $ip web.garden.svc.__OLD__\n           fallthrough\n        }/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
