# Alternative: Add the old domain as a second zone of the `kubernetes` plugin: `kubernetes cluster.local __OLD__ in-addr.arpa ip6.arpa`. This is easier to remember, and is enough if only the cluster domain differs.
kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/& __OLD__/' > coredns.yaml
kubectl replace -f coredns.yaml
kubectl delete pod -n kube-system -l k8s-app=kube-dns
