# Check the cluster DNS Pods
# No name resolves in any Pod, so start with CoreDNS. Its Pods have the label `k8s-app=kube-dns`.
kubectl get pods -n kube-system -l k8s-app=kube-dns
#> (READY|STATUS)

# Read their log
# The Corefile, which is in the ConfigMap `coredns`, names a plugin that does not exist.
kubectl logs -n kube-system -l k8s-app=kube-dns --tail=1

# Correct the name of the plugin
# The plugin for static records is `hosts`. Keep `fallthrough`, which passes all other names to the remaining plugins.
KUBE_EDITOR="sed -i 's/__WORD__ {/hosts {/'" kubectl edit configmap coredns -n kube-system

# Restart CoreDNS
# The crashing Pods would wait up to five minutes for their next restart.
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
#> successfully

# Verify both replicas and all three kinds of name
kubectl get deployment coredns -n kube-system
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup kubernetes.io 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup __HOST__ 2>&1
#> ^Name:|^Address: 172.30.8.20
