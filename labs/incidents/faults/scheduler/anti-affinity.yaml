# yaml-language-server: $schema=../../fault.schema.json
id: anti-affinity
layer: scheduler
skills: [pod-failures, pod-placement]
title: Required anti-affinity leaves no node for the extra Pod of a rollout
symptom: rollout
observed: {as: rollout-stuck, subject: __FRONT__}
passage: topology-spread#common-mistakes
changes: [deployment, hosts]
inject:
  - |
    kubectl patch deployment __FRONT__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"affinity": {"podAntiAffinity":
        {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname",
        "labelSelector": {"matchLabels": {"app": "__FRONT__"}}}]}}}}}}'
evidence:
  run: kubectl get pods -n __NS__ -l app=__FRONT__ -o jsonpath='{..conditions[*].message}'
  pattern: anti-affinity rules
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__FRONT__` is Pending.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # Each worker node already has a Pod of `__FRONT__`, and the rule allows only one per node.
  pod=$(kubectl get pods -n __NS__ -l app=__FRONT__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> anti-affinity rules
repair: |
  # Stop an old Pod before starting a new one
  # For two replicas, `maxUnavailable: 25%` rounds down to 0. Allowing 1 frees a node, and keeps the rule.
  kubectl patch deployment __FRONT__ -n __NS__ \
    -p '{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}'
explanation: >-
  Each worker node already runs one Pod of `__FRONT__`, and the rollout removes none until a new one is ready. With
  `maxUnavailable: 1`, it frees a node first.
