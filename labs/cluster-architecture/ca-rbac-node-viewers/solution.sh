# Create the ClusterRole
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__

# Bind it to the group
# Both resources are cluster-scoped, so a RoleBinding would not let anyone list them.
kubectl create clusterrolebinding __ROLE__ --clusterrole=__ROLE__ --group=__GROUP__

# Verify the binding, and the permissions of a future member
# `--as-group` requires a username, and any name works.
# The group must be the only subject, with only the three verbs on the two resources.
kubectl get clusterrolebindings -o wide | grep -wE 'NAME|__ROLE__'
#> (ROLE|USERS|GROUPS|SERVICEACCOUNTS)
kubectl auth can-i --list --as=anyone --as-group=__GROUP__
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
