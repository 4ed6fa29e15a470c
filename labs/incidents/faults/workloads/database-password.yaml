# yaml-language-server: $schema=../../fault.schema.json
id: database-password
layer: workloads
skills: [pod-failures, secrets]
title: A Secret contains the wrong database password
symptom: outage
observed: {as: no-ready-pods, subject: __BACK__}
passage: secrets#use-a-secret-in-a-pod
needs: [postgres]
changes: [deployment]
inject:
  - kubectl create secret generic __STORE__-login -n __NS__ --from-literal=password=changeme
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__BACK__ -o name)
    kubectl patch deployment __BACK__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/initContainers/0/env/2/valueFrom/secretKeyRef/name", "value": "__STORE__-login"}]'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl logs -n __NS__ -l app=__BACK__ -c warm-cache --tail=5
  pattern: password authentication failed
  isError: true
initClient: __BACK__
investigation: |
  # List the Pods
  # The init container of `__BACK__` fails.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Init:

  # Read the log of the init container
  # The database rejects its password.
  kubectl describe deployment __BACK__ -n __NS__ | grep -A 1 'Init Containers'
  kubectl logs deployment/__BACK__ -n __NS__ -c warm-cache 2>&1
  #> password authentication failed

  # Compare the source of the password on both sides
  # The client reads another Secret than the database.
  kubectl describe deployment __BACK__ -n __NS__
  #> PGPASSWORD
  kubectl describe statefulset __STORE__ -n __NS__
  #> POSTGRES_PASSWORD
repair: |
  # Use the Secret of the database
  kubectl patch deployment __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/initContainers/0/env/2/valueFrom/secretKeyRef/name", "value": "__STORE__-auth"}]'
explanation: >-
  The init container reads its password from `__STORE__-login`, but the database was initialized with the one in
  `__STORE__-auth`.
