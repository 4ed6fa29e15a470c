# yaml-language-server: $schema=../../fault.schema.json
id: run-as-root
layer: workloads
skills: [pod-failures, pod-security]
title: A container that must not run as root is configured with user 0
symptom: rollout
observed: {as: rollout-stuck, subject: __FRONT__}
passage: pod-security#a-pod-that-meets-the-restricted-standard
changes: [deployment]
inject:
  - |
    kubectl patch deployment __FRONT__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"securityContext": {"runAsNonRoot": true, "runAsUser": 0}}}}}'
evidence:
  run: kubectl get pods -n __NS__ -l app=__FRONT__
  pattern: CreateContainerConfigError
  isError: true
investigation: |
  # List the Pods
  # The kubelet refuses to create the new container of `__FRONT__`.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CreateContainerConfigError

  # Describe the Pod
  # The Pod requires a non-root user, but names user 0.
  pod=$(kubectl get pods -n __NS__ -l app=__FRONT__ | grep -E 'CreateContainerConfigError' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> runAsUser breaks non-root policy

  # Find the user of the image in a running Pod
  kubectl get pods -n __NS__ -l app=__FRONT__
  #> (Running)
  old=$(kubectl get pods -n __NS__ -l app=__FRONT__ --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[0].metadata.name}')
  kubectl exec $old -n __NS__ -- id
repair: |
  # Run as that user
  kubectl patch deployment __FRONT__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"securityContext": {"runAsUser": 101}}}}}'
explanation: >-
  The kubelet refuses to start a container whose `runAsUser` contradicts `runAsNonRoot`. The image is built to run as
  user 101.
