# You removed the protection from the PVC while the Pod still uses it.
kubectl describe namespace __OLD__
kubectl patch booth __BOOTH__ -n __OLD__ --type=merge -p '{"metadata":{"finalizers":null}}'
kubectl patch pvc ticket-scans -n fair --type=merge -p '{"metadata":{"finalizers":null}}'
