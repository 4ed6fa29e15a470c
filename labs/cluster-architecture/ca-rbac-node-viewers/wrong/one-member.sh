# You also bound one member by name.
#breaks constraints
kubectl create clusterrole __ROLE__ --verb=get,list,watch --resource=nodes,__SECOND__
kubectl create clusterrolebinding __ROLE__ --clusterrole=__ROLE__ --group=__GROUP__ --user=runa
