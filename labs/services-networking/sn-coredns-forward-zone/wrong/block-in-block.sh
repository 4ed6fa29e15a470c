# You nested the server block, so CoreDNS treats it as an unknown plugin.
#breaks 2
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
KUBE_EDITOR="sed -i 's/^        forward \. /        __ZONE__:53 {\n           forward . 10.96.8.53\n        }\n&/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
sleep 60
