# Create the ServiceAccount and the ClusterRole
# kubectl looks up the API group of each resource.
kubectl create serviceaccount __ACCOUNT__ -n __SPACE__
kubectl create clusterrole __ROLE__ --verb=create --resource=deployments,statefulsets,daemonsets

# Bind the ClusterRole with a RoleBinding
# A RoleBinding grants the rules in its own namespace only. A ClusterRoleBinding would grant them everywhere.
kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --clusterrole=__ROLE__ --serviceaccount=__SPACE__:__ACCOUNT__

# Verify that the permissions apply in __SPACE__, and not elsewhere
kubectl auth can-i --list -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__
#> ^(\w+\.apps) .*(\[create\])
kubectl auth can-i create deployments -n default --as=system:serviceaccount:__SPACE__:__ACCOUNT__ || true
