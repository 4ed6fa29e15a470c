# Find the plural names and the API groups
# A CRD is named `PLURAL.GROUP`.
kubectl get crds -l operator=folio -o custom-columns=NAME:.metadata.name,KIND:.spec.names.kind

# Generate the Role with one rule, and add the second
# The two kinds need different verbs, and therefore separate rules. Use the full name, so that kubectl picks the right group.
kubectl create role __ROLE__ -n folio --verb=get,list,create,delete --resource=indices.__SEARCH__.folio.example --dry-run=client -o yaml > role.yaml
cat >> role.yaml <<'EOF'
- apiGroups:
  - __STORE__.folio.example
  resources:
  - corpora
  verbs:
  - get
  - list
EOF
kubectl apply -f role.yaml

# Bind the Role to the ServiceAccount
kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__

# Verify the permissions of the ServiceAccount
# Compare the plural names, the groups and the verbs. Every account also has the rows for `selfsubject` reviews and URLs.
kubectl auth can-i --list -n folio --as=system:serviceaccount:folio:__ACCOUNT__
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
