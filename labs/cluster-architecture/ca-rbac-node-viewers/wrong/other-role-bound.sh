# You bound a copy of the ClusterRole instead of the one that the task names.
#breaks 2
kubectl create clusterrole copy --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create clusterrolebinding __ROLE__ --clusterrole=copy --group=__GROUP__
