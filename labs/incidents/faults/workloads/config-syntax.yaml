# yaml-language-server: $schema=../../fault.schema.json
id: config-syntax
layer: workloads
skills: [pod-failures, container-logs, configmaps]
title: The configuration of the application has a syntax error
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: configmaps#change-a-configmap
changes: [deployment]
inject:
  - kubectl get configmap __TIER__-config -n __NS__ -o yaml | sed 's/access_log off/acess_log off/' | kubectl replace -f -
  - kubectl delete pods -n __NS__ -l app=__TIER__ --wait=false
evidence:
  run: kubectl logs -n __NS__ -l app=__TIER__ --tail=5
  pattern: unknown directive
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` is crashing.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CrashLoopBackOff|Error

  # Read its log
  # The directive is called `access_log`. The file comes from a ConfigMap.
  kubectl logs deployment/__TIER__ -n __NS__ -c __TIER__ --tail=10 2>&1
  #> unknown directive
  kubectl get configmaps -n __NS__
repair: |
  # Correct the configuration
  # The restart skips the back-off delay of the crashing Pods.
  kubectl get configmap __TIER__-config -n __NS__ -o yaml | sed 's/acess_log/access_log/' | kubectl replace -f -
  kubectl rollout restart deployment __TIER__ -n __NS__
candidates:
  delete-line:
    right: The only effect is that health checks are logged.
explanation: >-
  nginx logs the directive and the line that it cannot parse. The file comes from the ConfigMap `__TIER__-config`, and
  is read only at startup.
