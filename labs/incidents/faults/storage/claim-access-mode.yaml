# yaml-language-server: $schema=../../fault.schema.json
id: claim-access-mode
layer: storage
skills: [inspect-resources, access-modes]
title: A PVC requests an access mode that the PersistentVolume does not offer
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
      accessModes: [ReadWriteMany]
      storageClassName: manual
      resources:
        requests: {storage: 2Gi}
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
  # The PVC requires an access mode that the volume does not offer.
  kubectl get pv
  #> (CAPACITY|ACCESS MODES|STATUS|STORAGECLASS)
  kubectl get pvc __STORE__-data -n __NS__ -o jsonpath='{.spec}'
  #> accessModes
repair: |
  # Recreate the PVC with the access mode of the volume
  # The field is immutable. This PVC was never bound, so deleting it loses nothing.
  kubectl get pvc __STORE__-data -n __NS__ -o yaml | sed 's/- ReadWriteMany/- ReadWriteOnce/' | kubectl replace --force -f -
explanation: >-
  The PVC requests `ReadWriteMany`, and the PersistentVolume with the data offers only `ReadWriteOnce`. The access
  modes of a PVC are immutable, so recreate it.
