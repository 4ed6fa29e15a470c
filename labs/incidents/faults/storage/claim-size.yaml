# yaml-language-server: $schema=../../fault.schema.json
id: claim-size
layer: storage
skills: [inspect-resources, persistent-volumes]
title: A PVC requests more storage than the PersistentVolume has
symptom: outage
observed: {as: no-ready-pods, subject: __STORE__}
passage: persistent-volumes#if-a-pvc-stays-pending
needs: [static-volume]
changes: [deployment]
inject:
  - |
    kubectl scale deployment __STORE__ -n __NS__ --replicas=0
    kubectl delete pvc __STORE__-data -n __NS__
  - |-
    kubectl patch pv __NS__-files -p '{"spec": {"claimRef": null}}'
  - |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: __STORE__-data, namespace: __NS__}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: manual
      resources:
        requests: {storage: 20Gi}
    EOF
  - kubectl scale deployment __STORE__ -n __NS__ --replicas=1
evidence:
  run: kubectl get pv,pvc -n __NS__
  pattern: __STORE__-data +Pending
investigation: |
  # List the Pods and their PVCs
  # `__STORE__` is Pending, because its PVC is not bound.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  kubectl get pvc -n __NS__
  #> (Pending)

  # Compare the PVC with the available volume
  # The PVC requests more storage than the volume has.
  kubectl get pv
  #> (CAPACITY|ACCESS MODES|STATUS|STORAGECLASS)
  kubectl get pvc __STORE__-data -n __NS__ -o jsonpath='{.spec}'
  #> "storage":
repair: |
  # Recreate the PVC with the size of the volume
  # The field is immutable. This PVC was never bound, so deleting it loses nothing.
  kubectl get pvc __STORE__-data -n __NS__ -o yaml | sed 's/storage: 20Gi/storage: 2Gi/' | kubectl replace --force -f -
explanation: >-
  The PVC requests 20Gi, and the PersistentVolume with the data has 2Gi. The request of an unbound PVC is immutable, so
  recreate it.
