# Create the ClusterRole
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__

# Bind it to the group
# Both resources are cluster-scoped, so a RoleBinding would not let anyone list them.
kubectl create clusterrolebinding __ROLE__ --clusterrole=__ROLE__ --group=__GROUP__

# Verify that a member can read, but not delete
# `--as-group` requires a username, and any name works.
kubectl auth can-i list nodes -A --as=ole --as-group=__GROUP__
kubectl auth can-i watch __SECOND__ -A --as=ole --as-group=__GROUP__
kubectl auth can-i delete nodes -A --as=ole --as-group=__GROUP__ || true
