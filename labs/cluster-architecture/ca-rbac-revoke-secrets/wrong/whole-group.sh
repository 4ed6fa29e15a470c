# You granted access to the ConfigMaps to every ServiceAccount in the namespace.
printf '%s\n' month-end platform-readers > bindings.txt
kubectl patch rolebinding month-end -n payroll --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl patch clusterrolebinding platform-readers --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl create role configmap-reader -n payroll --verb=get,list --resource=configmaps
kubectl create rolebinding configmap-reader -n payroll --role=configmap-reader --group=system:serviceaccounts:__NS__
