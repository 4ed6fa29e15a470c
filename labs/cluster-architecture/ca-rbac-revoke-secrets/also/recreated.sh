# Recreates both bindings for their other subjects, and binds a new ClusterRole in payroll.
kubectl get -n payroll rolebinding/month-end clusterrolebinding/platform-readers -o name > bindings.txt
kubectl delete -n payroll rolebinding month-end
kubectl delete clusterrolebinding platform-readers
kubectl create rolebinding month-end -n payroll --role=credentials --serviceaccount=payroll:payslips
kubectl create clusterrolebinding platform-readers --clusterrole=settings-reader --group=platform-team
kubectl create clusterrole census --verb=get,list --resource=pods,configmaps
kubectl create rolebinding census -n payroll --clusterrole=census --serviceaccount=__NS__:__ACCOUNT__
