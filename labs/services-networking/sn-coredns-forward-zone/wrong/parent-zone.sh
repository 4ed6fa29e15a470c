# You forwarded all of .internal, which includes other zones.
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
sed 's/^    \.:53 {/    internal:53 {\n        errors\n        cache 30\n        forward . 10.96.8.53\n    }\n&/' coredns-before.yaml > coredns.yaml
kubectl replace -f coredns.yaml
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
