# Find the permissive policy
# Each `From` is an alternative. In `__OPEN__`, the empty namespace selector (`<none>`) stands alone, so it allows every Pod on port 8080.
kubectl get networkpolicies -n clinic
kubectl describe networkpolicy from-monitoring -n clinic
#> To Port
kubectl describe networkpolicy from-laboratory from-reception -n clinic
#> ^Name:|To Port|^ +From:$|^      (?:Namespace|Pod)Selector

# Compare the drafts
# `__UDP__` has the wrong protocol, and `__RANGE__` allows ten ports. `__TEAM__` selects a label that the namespace `scratch` has too.
grep -A 1 namespaceSelector draft-*.yaml
#> ^(draft-\d.yaml).*matchLabels: (.*)
grep port: draft-*.yaml
kubectl get namespaces -l team=storage

# Apply the remaining draft, and then delete the policy
# In this order, the backups are never interrupted.
kubectl apply -f __RIGHT__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic

# Verify that only the backup Pod can connect
# The new policy must have one port, and one peer with the namespace `offsite` and the label `app=backup`.
kubectl describe networkpolicy __RIGHT__ -n clinic
#> ^  [^N]
kubectl exec backup -n offsite -- wget -qO- -T 3 charts.clinic:8080
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n offsite -- wget -qO- -T 3 charts.clinic:8080 2>&1 || true
#> timed out
