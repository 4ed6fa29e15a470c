# Find out which volume belonged to which replica
# The number at the end of a PVC's name is the ordinal of its Pod. `__FOREIGN__` belonged to another namespace.
kubectl get pv
#> \b(STATUS|CLAIM)\b

# Remove only the UID from the claimRef of both volumes
# Each volume becomes `Available`, but stays reserved for the PVC name that the StatefulSet will use again.
kubectl patch pv __FIRST__ --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
kubectl patch pv __SECOND__ --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'

# Create the StatefulSet
kubectl apply -f gazetteer.yaml

# Verify that both Pods are ready, and have their old volumes
kubectl rollout status statefulset gazetteer -n __NS__
#> complete
kubectl get pods -n __NS__
kubectl get pvc -n __NS__
#> (Bound) +(\S+)
