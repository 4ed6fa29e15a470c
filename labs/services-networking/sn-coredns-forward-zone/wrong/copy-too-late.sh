# You took the backup after changing the ConfigMap.
#breaks 1
KUBE_EDITOR="sed -i 's/^    \.:53 {/    __ZONE__:53 {\n        forward . 10.96.8.53\n    }\n&/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml
sleep 60
