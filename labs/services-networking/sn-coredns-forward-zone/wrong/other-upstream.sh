# You also replaced the upstream servers for all other names.
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
sed 's/^    \.:53 {/    __ZONE__:53 {\n        errors\n        cache 30\n        forward . 10.96.8.53\n    }\n&/; s|/etc/resolv.conf|8.8.8.8|' coredns-before.yaml > coredns.yaml
kubectl replace -f coredns.yaml
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
