# yaml-language-server: $schema=../../fault.schema.json
id: secret-key
layer: workloads
skills: [pod-failures, secrets]
title: A container refers to a Secret key that does not exist
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: secrets#use-a-secret-in-a-pod
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: ^envFrom, to: secretRef}
  - {object: Deployment __TIER__, field: ^variable API_TOKEN, to: ^$}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"containers": [{"name": "__TIER__", "env": [{"name": "API_TOKEN", "valueFrom": {"secretKeyRef": {"key": "api-token"}}}]}]}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl get pods -n __NS__ -l app=__TIER__
  pattern: CreateContainerConfigError
  isError: true
investigation: |
  # List the Pods
  # The kubelet cannot create the container of `__TIER__`.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CreateContainerConfigError

  # Describe the Pod
  # An environment variable refers to a key that the Secret lacks.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'CreateContainerConfigError' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> couldn't find key
  kubectl describe secret __BACK__-token -n __NS__
  #> bytes
repair: |
  # Use the existing key
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"containers": [{"name": "__TIER__", "env": [{"name": "API_TOKEN", "valueFrom": {"secretKeyRef": {"key": "token"}}}]}]}}}}'
explanation: >-
  The Events name the missing key, `api-token`, and `kubectl describe secret` shows that the key is `token`. The
  kubelet cannot create the container until the reference resolves.
