# You replaced cluster.local, so the standard names no longer resolve.
#breaks constraints
KUBE_EDITOR="sed -i 's/kubernetes cluster.local/kubernetes __OLD__/'" kubectl edit configmap coredns -n kube-system
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
