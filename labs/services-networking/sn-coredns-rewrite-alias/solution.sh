# Rewrite the old domain in the Corefile
# The `rewrite` plugin replaces the suffix before the name is looked up. `answer auto` restores the requested name in the response, which many clients require.
# Memorize this syntax, because kubernetes.io has no example.
KUBE_EDITOR="sed -i 's/^        ready/&\n        rewrite name suffix .svc.__OLD__ .svc.cluster.local answer auto/'" kubectl edit configmap coredns -n kube-system

# Restart CoreDNS
# It would reload the file by itself, but that can take two minutes.
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
#> successfully

# Verify that both names of a Service resolve to the same address
# Test another Service than the one in the task, because the rule must cover all of them.
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup kubernetes.default.svc.__OLD__ 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
