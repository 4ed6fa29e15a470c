# You used a RoleBinding, which does not grant cluster-wide access.
#breaks 2
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create rolebinding __ROLE__ --clusterrole=__ROLE__ --group=__GROUP__
