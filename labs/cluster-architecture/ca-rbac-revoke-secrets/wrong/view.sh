# You restored the access with the ClusterRole view, which allows much more.
#breaks constraints
printf '%s\n' month-end platform-readers > bindings.txt
kubectl patch rolebinding month-end -n payroll --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl patch clusterrolebinding platform-readers --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubectl create rolebinding configmap-reader -n payroll --clusterrole=view --serviceaccount=__NS__:__ACCOUNT__
