# yaml-language-server: $schema=../../fault.schema.json
id: deployment-paused
layer: workloads
skills: [inspect-resources, rollouts]
title: The Deployment is paused
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: deployments#combine-changes-in-one-rollout
changes: [deployment]
inject:
  - kubectl rollout pause deployment __TIER__ -n __NS__
  - kubectl set env deployment __TIER__ -n __NS__ RELEASE=2
evidence:
  run: kubectl describe deployment __TIER__ -n __NS__
  pattern: DeploymentPaused
investigation: |
  # List the Pods
  # No Pod is failing, and none is new.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Running

  # Read the conditions of the Deployment
  kubectl describe deployment __TIER__ -n __NS__
  #> DeploymentPaused
repair: |
  # Resume the rollout
  kubectl rollout resume deployment __TIER__ -n __NS__
explanation: >-
  A paused Deployment accepts changes to its Pod template, but creates no ReplicaSet for them until it is resumed.
