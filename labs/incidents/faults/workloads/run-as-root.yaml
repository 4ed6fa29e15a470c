# yaml-language-server: $schema=../../fault.schema.json
id: run-as-root
layer: workloads
skills: [pod-failures, pod-security]
title: A container that must not run as root is configured with user 0
symptom: rollout
observed: {as: rollout-stuck, subject: __FRONT__}
changes: [deployment]
inject:
  - |
    kubectl patch deployment __FRONT__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"securityContext": {"runAsNonRoot": true, "runAsUser": 0}}}}}'
evidence:
  run: kubectl get pods -n __NS__ -l app=__FRONT__
  pattern: CreateContainerConfigError
repair: |
  kubectl patch deployment __FRONT__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"securityContext": {"runAsUser": 101}}}}}'
explanation: >-
  The kubelet refuses to start a container whose `runAsUser` contradicts `runAsNonRoot`. The image is built to run as
  user 101.
