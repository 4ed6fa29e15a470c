# You bound the current members instead of the group.
#breaks 2, constraints
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create clusterrolebinding __ROLE__ --clusterrole=__ROLE__ --user=ole --user=runa
