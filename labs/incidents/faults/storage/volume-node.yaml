# yaml-language-server: $schema=../../fault.schema.json
id: volume-node
layer: storage
skills: [pod-failures, persistent-volumes]
title: A Pod is restricted to a node that cannot access its volume
symptom: outage
observed: {as: no-ready-pods, subject: __STORE__}
passage: access-modes#local-volumes
needs: [static-volume]
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__STORE__ -o name)
    kubectl patch deployment __STORE__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "node02"}}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl get pods -n __NS__ -l app=__STORE__ -o jsonpath='{..conditions[*].message}'
  pattern: node affinity
  isError: true
investigation: |
  # List the Pods
  # `__STORE__`, on which the other Pods depend, is Pending.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # No node satisfies both the Pod's selector and the volume.
  pod=$(kubectl get pods -n __NS__ -l app=__STORE__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> node affinity|(Node-Selectors: +\S+)
  kubectl get pvc -n __NS__
  #> (VOLUME)\s
  kubectl describe pv __NS__-files
  #> Term 0
repair: |
  # Remove the node selector
  # The volume already determines the node, and its data cannot move.
  kubectl patch deployment __STORE__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/nodeSelector"}]'
explanation: >-
  The node affinity of the PersistentVolume requires `node01`, and the node selector of the Pod requires `node02`. The
  data cannot move, so the Pod must.
