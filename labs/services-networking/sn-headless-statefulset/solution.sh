# Find the Service's name and a selector
# The name must equal `serviceName`. `usher` shares the label `house`, so select by `part`.
kubectl get statefulset __SET__ -n __NS__ -o yaml | grep 'serviceName: '
kubectl get pods -n __NS__ -L house,part
#> (HOUSE|PART)

# Create the headless Service
# `--clusterip=None` makes it headless. Replace the generated selector, `app=__SET__`, which matches no Pod.
kubectl create service clusterip __SET__ -n __NS__ --clusterip=None --tcp=8080:8080
kubectl set selector service __SET__ -n __NS__ part=__PART__

# Look up each Pod
sleep 5
kubectl exec usher -n __NS__ -- nslookup __SET__-0.__SET__.__NS__.svc.cluster.local
#> ^Address: [\d.]+$
kubectl exec usher -n __NS__ -- nslookup __SET__-1.__SET__.__NS__.svc.cluster.local
#> ^Address: [\d.]+$
kubectl exec usher -n __NS__ -- nslookup __SET__-2.__SET__.__NS__.svc.cluster.local
#> ^Address: [\d.]+$

# Write the addresses in that order
addresses=$(kubectl get pods __SET__-0 __SET__-1 __SET__-2 -n __NS__ -o jsonpath='{range .items[*]}{.status.podIP}{"\n"}{end}')
cat > members.txt <<EOF
$addresses
EOF

# Verify that the Service's name resolves to exactly these addresses
# DNS returns them in any order. The file must have the order of the Pods.
kubectl exec usher -n __NS__ -- nslookup __SET__.__NS__.svc.cluster.local
#> ^Address: [\d.]+$
cat members.txt
kubectl get pods -n __NS__ -l part=__PART__ -o wide
#> (IP) +NODE
