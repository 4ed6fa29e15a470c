# yaml-language-server: $schema=../../fault.schema.json
id: disruption-budget
layer: scheduler
skills: [inspect-resources, node-maintenance]
title: A PodDisruptionBudget allows no disruptions
symptom: drain
observed: {as: eviction-refused}
passage: node-maintenance#poddisruptionbudgets
changes: [deployment]
inject:
  - |-
    kubectl patch pdb __FRONT__ -n __NS__ -p '{"spec": {"minAvailable": 2}}'
evidence:
  run: kubectl get pdb -n __NS__
  pattern: ^__FRONT__ +\S+ +\S+ +0 
investigation: |
  # Look at the PodDisruptionBudgets
  # Two Pods must stay available, and the Deployment has only two.
  kubectl get pdb -n __NS__
  kubectl get deployment __FRONT__ -n __NS__
repair: |
  # Add a replica
  # This allows one disruption, without weakening the budget.
  kubectl scale deployment __FRONT__ -n __NS__ --replicas=3
wrong:
  - kubectl delete pdb __FRONT__ -n __NS__
candidates:
  delete-field:
    wrong: A budget without a number protects no Pod.
explanation: >-
  The budget requires two available Pods, and the Deployment has exactly two, so every eviction is refused. A third
  replica allows a drain without weakening the guarantee.
