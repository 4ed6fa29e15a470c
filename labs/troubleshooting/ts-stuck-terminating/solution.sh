# Find out what the namespace is waiting for
# Its conditions report one remaining Booth, and a finalizer that the uninstalled operator would have removed.
kubectl describe namespace __OLD__
#> (Some resources are remaining.*)
#> (Some content in the namespace has finalizers.*)
kubectl get booths -n __OLD__

# Remove the finalizer from the Booth
# This is safe only because the operator will not return. The namespace controller then finishes the deletion.
kubectl patch booth __BOOTH__ -n __OLD__ --type=merge -p '{"metadata":{"finalizers":null}}'

# Find out what the PVC is waiting for
# This finalizer works as intended: it protects the PVC while a Pod uses it.
kubectl describe pvc ticket-scans -n fair
#> ^(?:Status|Finalizers|Used By):

# Delete the Pod that uses the PVC
kubectl delete pod __USER__ -n fair

# Verify that the namespace and the PVC are gone
# A forced deletion would leave the Booth or the Pod `__USER__` behind.
sleep 15
kubectl get namespace __OLD__ 2>&1 || true
#> NotFound
kubectl get pvc -n fair
#> (STATUS)
kubectl get booths -n __OLD__ 2>&1
kubectl get pods -n fair 2>&1
