# You bound cluster-admin instead of the new ClusterRole.
#breaks 2, constraints
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create clusterrolebinding __ROLE__ --clusterrole=cluster-admin --group=__GROUP__
