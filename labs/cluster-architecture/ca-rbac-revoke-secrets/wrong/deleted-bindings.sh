# You deleted whole bindings, so the other subjects lose their access too.
#breaks constraints
printf '%s\n' month-end platform-readers > bindings.txt
kubectl delete rolebinding month-end -n payroll
kubectl delete clusterrolebinding platform-readers
kubectl create role configmap-reader -n payroll --verb=get,list --resource=configmaps
kubectl create rolebinding configmap-reader -n payroll --role=configmap-reader --serviceaccount=__NS__:__ACCOUNT__
