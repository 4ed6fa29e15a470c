# yaml-language-server: $schema=../../fault.schema.json
id: overlapping-budgets
layer: scheduler
skills: [inspect-resources, node-maintenance]
title: Two PodDisruptionBudgets select the same Pods
symptom: drain
observed: {as: eviction-refused}
passage: node-maintenance#poddisruptionbudgets
changes: [deployment]
inject:
  - kubectl create pdb web-tier -n __NS__ --selector=app=__FRONT__ --max-unavailable=1
evidence:
  run: kubectl get pdb -n __NS__
  pattern: ^NAME.*\n.+\n.+
investigation: |
  # Look at the PodDisruptionBudgets
  # Both select the same Pods, and the API server refuses to evict a Pod that has two budgets.
  kubectl get pdb -n __NS__
  kubectl describe pdb -n __NS__
  #> ^Name:|^Selector
repair: |
  # Delete the newer budget
  kubectl delete pdb web-tier -n __NS__
also:
  - kubectl delete pdb __FRONT__ -n __NS__
candidates:
  delete-object:
    right: The other budget still protects the Pods.
explanation: >-
  The Eviction API refuses a Pod that has more than one budget, even if each of them would allow the eviction. Keep
  the budget that belongs to the application, `__FRONT__`.
