kubectl describe namespace __OLD__
kubectl patch booth __BOOTH__ -n __OLD__ --type=merge -p '{"metadata":{"finalizers":null}}'
kubectl describe pvc ticket-scans -n fair
kubectl delete pod __USER__ -n fair
