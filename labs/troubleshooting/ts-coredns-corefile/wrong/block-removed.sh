# You removed the faulty block. DNS works again, but the new record is lost.
#breaks 3
KUBE_EDITOR="sed -i '/__WORD__ {/,/}/d'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
