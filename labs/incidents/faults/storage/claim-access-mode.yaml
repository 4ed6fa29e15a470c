# yaml-language-server: $schema=../../fault.schema.json
id: claim-access-mode
layer: storage
skills: [inspect-resources, access-modes]
title: A PVC requests an access mode that the PersistentVolume does not offer
symptom: outage
observed: {as: no-ready-pods, subject: __STORE__}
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
repair: |
  kubectl delete pvc __STORE__-data -n __NS__
  kubectl create -f - <<'EOF'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: __STORE__-data, namespace: __NS__}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: manual
    resources:
      requests: {storage: 2Gi}
  EOF
explanation: >-
  The PVC requests `ReadWriteMany`, and the PersistentVolume with the data offers only `ReadWriteOnce`. The access
  modes of a PVC are immutable, so recreate it.
