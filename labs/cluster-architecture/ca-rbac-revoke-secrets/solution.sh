# Find the bindings that name the ServiceAccount
# `-o wide` shows the subjects. Include the namespace in the search, because `payroll` has a ServiceAccount with the same name.
kubectl get rolebindings -A -o wide | grep __NS__/__ACCOUNT__
#> ^(\S+) +(\S+) +(\S+) .* (__NS__/__ACCOUNT__)
kubectl get clusterrolebindings -o wide | grep '__NS__[/:]__ACCOUNT__'
#> ^(\S+) +(\S+) .* (system:\S+)

# Check which of their roles grant access to Secrets
kubectl describe role credentials workloads -n payroll
#> ^(Name:.*)|^ +(secrets|pods) .*(\[get.*)
kubectl describe clusterrole settings-reader
#> ^ +(secrets|configmaps) .*(\[get.*)

# Write the names of the two bindings
cat > bindings.txt <<'EOF'
month-end
platform-readers
EOF

# Remove the ServiceAccount from both bindings
# Do not delete the bindings, because they have other subjects.
kubectl patch rolebinding month-end -n payroll --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl patch clusterrolebinding platform-readers --type=json -p '[{"op":"remove","path":"/subjects/1"}]'

# Restore its access to the ConfigMaps in payroll
# That access came from the ClusterRole. The binding `reporting` still covers Pods.
kubectl create role configmap-reader -n payroll --verb=get,list --resource=configmaps
kubectl create rolebinding configmap-reader -n payroll --role=configmap-reader --serviceaccount=__NS__:__ACCOUNT__

# Verify that it can read Pods and ConfigMaps, but no Secrets and no other namespace
# The list must have no row for Secrets. The other subjects must keep their bindings.
kubectl auth can-i --list -n payroll --as=system:serviceaccount:__NS__:__ACCOUNT__
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
kubectl auth can-i list pods -n default --as=system:serviceaccount:__NS__:__ACCOUNT__ || true
kubectl get rolebindings -n payroll -o wide
#> (USERS|GROUPS|SERVICEACCOUNTS)
