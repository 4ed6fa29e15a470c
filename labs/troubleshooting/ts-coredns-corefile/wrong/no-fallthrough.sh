# You removed fallthrough, so the hosts plugin handles every query but knows only one name.
#breaks 2
KUBE_EDITOR="sed -i -e 's/__WORD__ {/hosts {/' -e '/^ *fallthrough$/d'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
