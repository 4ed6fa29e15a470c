# yaml-language-server: $schema=../../fault.schema.json
id: claim-name
layer: storage
skills: [pod-failures, persistent-volumes]
title: A Pod refers to a PersistentVolumeClaim that does not exist
symptom: outage
observed: {as: no-ready-pods, subject: __STORE__}
passage: persistent-volumes#overview
needs: [store-deployment]
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__STORE__ -o name)
    kubectl patch deployment __STORE__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/volumes/0/persistentVolumeClaim/claimName", "value": "__STORE__-pvc"}]'
    kubectl delete -n __NS__ $old --wait=false
  - kubectl delete pods -n __NS__ -l app=__BACK__ --wait=false
evidence:
  run: kubectl get pods -n __NS__ -l app=__STORE__ -o jsonpath='{..conditions[*].message}'
  pattern: persistentvolumeclaim "__STORE__-pvc" not found
  isError: true
investigation: |
  # List the Pods
  # `__STORE__`, on which the other Pods depend, is Pending.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending|Init:

  # Describe the Pod
  # Its volume names a PVC that does not exist.
  pod=$(kubectl get pods -n __NS__ -l app=__STORE__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> persistentvolumeclaim "__STORE__-pvc" not found
  kubectl get pvc -n __NS__
  #> (STATUS)
repair: |
  # Use the existing PVC
  # It has the data, so do not create a new one. Deleting the Pod of `__BACK__` skips its back-off delay.
  kubectl patch deployment __STORE__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/volumes/0/persistentVolumeClaim/claimName", "value": "__STORE__-data"}]'
  kubectl rollout status deployment __STORE__ -n __NS__
  kubectl delete pods -n __NS__ -l app=__BACK__
wrong:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: __STORE__-pvc, namespace: __NS__}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 2Gi}
    EOF
explanation: >-
  The scheduler cannot place a Pod whose PVC is missing. The data is in `__STORE__-data`, so a new PVC with the
  expected name would start the Pod with an empty volume.
