kubectl get rolebindings,clusterrolebindings -A -o wide | grep __ACCOUNT__
printf '%s\n' month-end platform-readers > bindings.txt
kubectl patch rolebinding month-end -n payroll --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl patch clusterrolebinding platform-readers --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl create role configmap-reader -n payroll --verb=get,list --resource=configmaps
kubectl create rolebinding configmap-reader -n payroll --role=configmap-reader --serviceaccount=__NS__:__ACCOUNT__
