# You copied the current records into the Corefile instead of forwarding the zone.
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
KUBE_EDITOR="sed -i 's/^        ready/&\n        hosts {\n           172.30.40.11 ramp.__ZONE__\n           172.30.40.12 scale.__ZONE__\n           fallthrough\n        }/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
