# yaml-language-server: $schema=../../fault.schema.json
id: read-only-root
layer: workloads
skills: [pod-failures, pod-security]
title: The application writes to a read-only root file system
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: pod-security#a-pod-that-meets-the-restricted-standard
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: 'container (?!__TIER__$|warm-cache$)'}
mustKeep:
  - {object: Deployment __TIER__, field: readOnlyRootFilesystem}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/containers/0/securityContext", "value": {"readOnlyRootFilesystem": true}}]'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl logs -n __NS__ -l app=__TIER__ --tail=5
  pattern: Read-only file system
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` is crashing.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CrashLoopBackOff|Error

  # Read its log
  # The root file system is read-only, but the image writes to `/tmp` and `/etc/nginx/conf.d`.
  kubectl logs deployment/__TIER__ -n __NS__ -c __TIER__ --tail=10 2>&1
  #> Read-only file system|can not modify|not writable
repair: |
  # Mount writable volumes there
  # This keeps `readOnlyRootFilesystem`.
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "add", "path": "/spec/template/spec/volumes/-", "value": {"name": "tmp", "emptyDir": {}}},
      {"op": "add", "path": "/spec/template/spec/volumes/-", "value": {"name": "conf", "emptyDir": {}}},
      {"op": "add", "path": "/spec/template/spec/containers/0/volumeMounts/-", "value": {"name": "tmp", "mountPath": "/tmp"}},
      {"op": "add", "path": "/spec/template/spec/containers/0/volumeMounts/-", "value": {"name": "conf", "mountPath": "/etc/nginx/conf.d"}}]'
candidates:
  delete-addition:
    wrong: A read-only root file system is a safeguard, and two volumes make it work.
explanation: >-
  nginx writes temporary files to `/tmp`, and its entrypoint renders the configuration to `/etc/nginx/conf.d`. An
  `emptyDir` volume at each path keeps the rest of the file system read-only.
