# Create the ServiceAccount and the ClusterRole
# kubectl looks up the API group of each resource.
kubectl create serviceaccount __ACCOUNT__ -n __SPACE__
kubectl create clusterrole __ROLE__ --verb=create --resource=deployments,statefulsets,daemonsets

# Bind the ClusterRole with a RoleBinding
# A RoleBinding grants the rules in its own namespace only. A ClusterRoleBinding would grant them everywhere.
kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --clusterrole=__ROLE__ --serviceaccount=__SPACE__:__ACCOUNT__

# Verify that the permissions apply in __SPACE__, and not elsewhere
# The binding must name the ClusterRole and one subject. The only verb is `create`, on three resources of the group `apps`.
kubectl get rolebindings -n __SPACE__ -o wide
#> (ROLE|USERS|GROUPS|SERVICEACCOUNTS)
kubectl auth can-i --list -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
kubectl auth can-i create deployments -n default --as=system:serviceaccount:__SPACE__:__ACCOUNT__ || true
