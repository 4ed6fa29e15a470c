# yaml-language-server: $schema=../../fault.schema.json
id: volume-released
layer: storage
skills: [inspect-resources, reclaim-policies]
title: A PersistentVolume is still reserved for a deleted PVC
symptom: outage
observed: {as: no-ready-pods, subject: __STORE__}
passage: persistent-volumes#bind-to-a-specific-volume
needs: [static-volume]
changes: [deployment]
inject:
  - |
    kubectl scale deployment __STORE__ -n __NS__ --replicas=0
    kubectl delete pvc __STORE__-data -n __NS__
  - |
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
  - kubectl scale deployment __STORE__ -n __NS__ --replicas=1
evidence:
  run: kubectl get pv __NS__-files
  pattern: Released
investigation: |
  # List the Pods and their PVCs
  # `__STORE__` is Pending, because its PVC is not bound.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  kubectl get pvc -n __NS__
  #> (Pending)

  # Look at the volume
  # `Released` means that it is still reserved for an earlier PVC, which had the same name but another UID.
  kubectl get pv
  #> (STATUS|CLAIM)
repair: |
  # Remove the reference to the old PVC
  # The volume becomes available, and keeps its data.
  kubectl patch pv __NS__-files -p '{"spec": {"claimRef": null}}'
explanation: >-
  The PVC was recreated, but the `claimRef` of the PersistentVolume has the UID of the old one. The `Retain` policy
  kept the data, and removing `claimRef` lets the volume bind again.
