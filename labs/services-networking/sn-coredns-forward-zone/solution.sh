# Back up the ConfigMap
kubectl get configmap coredns -n kube-system -o yaml > coredns-before.yaml

# Add a server block for the zone
# Put it next to the `.:53` block, not inside it.
#docs Configuration of Stub-domain and upstream nameserver using CoreDNS
KUBE_EDITOR="sed -i 's/^    \.:53 {/    __ZONE__:53 {\n        errors\n        cache 30\n        forward . 10.96.8.53\n    }\n&/'" kubectl edit configmap coredns -n kube-system

# Restart CoreDNS
# It would reload the file by itself, but that can take two minutes.
kubectl rollout restart deployment coredns -n kube-system
kubectl rollout status deployment coredns -n kube-system
#> successfully

# Verify the Corefile, the backup and the lookups
# Only `__ZONE__` may be forwarded to the new server, and the backup must not have that line.
kubectl describe configmap coredns -n kube-system
#> :53 \{|forward
grep '  forward' coredns-before.yaml
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup ramp.__ZONE__ 2>&1
#> ^Name:|^Address: [\d.]+$
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- nslookup kubernetes.default.svc.cluster.local 2>&1
#> ^Name:|^Address: [\d.]+$
