# yaml-language-server: $schema=../../fault.schema.json
id: scheduling-gate
layer: scheduler
skills: [pod-failures, pod-placement]
title: A scheduling gate holds back new Pods
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"schedulingGates": [{"name": "example.com/approval"}]}}}}'
evidence:
  run: kubectl get pods -n __NS__
  pattern: SchedulingGated
repair: |
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/schedulingGates"}]'
explanation: >-
  The scheduler ignores a Pod until its gates are removed, and no controller in this cluster removes this one.
