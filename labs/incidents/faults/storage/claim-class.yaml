# yaml-language-server: $schema=../../fault.schema.json
id: claim-class
layer: storage
skills: [inspect-resources, storage-classes]
title: A PVC requests a StorageClass that does not exist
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
      storageClassName: fast
      resources:
        requests: {storage: 2Gi}
    EOF
  - kubectl scale deployment __STORE__ -n __NS__ --replicas=1
evidence:
  run: kubectl get pv,pvc -n __NS__
  pattern: __STORE__-data +Pending +fast
investigation: |
  # List the Pods and their PVCs
  # `__STORE__` is Pending, because its PVC is not bound.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  kubectl get pvc -n __NS__
  #> (Pending)

  # Compare the PVC with the available volume
  # The PVC names another class than the volume.
  kubectl get pv
  #> (CAPACITY|ACCESS MODES|STATUS|STORAGECLASS)
  kubectl get pvc __STORE__-data -n __NS__ -o jsonpath='{.spec}'
  #> storageClassName
repair: |
  # Recreate the PVC with the class of the volume
  # The field is immutable. This PVC was never bound, so deleting it loses nothing.
  kubectl get pvc __STORE__-data -n __NS__ -o yaml | sed 's/storageClassName: fast/storageClassName: manual/' | kubectl replace --force -f -
candidates:
  delete-field:
    wrong: The default class provisions an empty volume.
explanation: >-
  A PVC binds only to a PersistentVolume of the same class, and the one with the data has the class `manual`. The
  default class would provision an empty volume instead.
