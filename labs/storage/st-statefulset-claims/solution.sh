# Export the StatefulSet, edit it and recreate it
# `volumeClaimTemplates` is immutable, so `kubectl edit` would fail. The template replaces the emptyDir volume `data`, and the mount stays. `whenDeleted` is already `Retain`.
#docs Components
#docs PersistentVolumeClaim retention
kubectl get statefulset abacus -n __SPACE__ -o yaml > abacus.yaml
kubectl patch --local -f abacus.yaml -o yaml --type=merge -p '
spec:
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Delete
  template:
    spec:
      volumes: null
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: __CLASS__
      resources:
        requests:
          storage: __SIZE__
' | kubectl replace --force -f -

# Check that each Pod gets its own PVC
sleep 30
kubectl get pvc -n __SPACE__
#> (Bound) +\S+ +(\S+) +(RWO) +(\S+)

# Scale down to 1 replica
kubectl scale statefulset abacus -n __SPACE__ --replicas=1

# Verify that only one Pod and its PVC remain
# Compare the size, the class and both retention settings with the task. The PVC must come from a template.
sleep 15
kubectl get pods -n __SPACE__
kubectl get pvc -n __SPACE__
#> (STATUS|CAPACITY|ACCESS MODES|STORAGECLASS)
kubectl get statefulset abacus -n __SPACE__ -o yaml | grep -E ' (when|volumeClaimTemplates)'
