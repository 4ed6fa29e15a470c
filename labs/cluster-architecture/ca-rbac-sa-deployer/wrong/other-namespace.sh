# You created the ServiceAccount in the wrong namespace.
#breaks 1, 3, constraints
kubectl create serviceaccount __ACCOUNT__
kubectl create clusterrole __ROLE__ --verb=create --resource=deployments,statefulsets,daemonsets
kubectl create rolebinding __ACCOUNT__ -n __SPACE__ --clusterrole=__ROLE__ --serviceaccount=default:__ACCOUNT__
