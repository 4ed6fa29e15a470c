# yaml-language-server: $schema=../../fault.schema.json
id: token-not-mounted
layer: rbac
skills: [container-logs, service-accounts]
title: The ServiceAccount token is not mounted
symptom: job
observed: {as: job-incomplete}
passage: service-accounts#disable-the-token-mount
needs: [api-client]
changes: [job]
inject:
  - |-
    kubectl patch serviceaccount __JOB__ -n __NS__ -p '{"automountServiceAccountToken": false}'
evidence:
  run: kubectl get serviceaccount,cronjob __JOB__ -n __NS__ -o yaml | grep -E 'kind|automount'
  pattern: '^(?![^]*Token: true)  automountServiceAccountToken: false'
investigation: |
  # Read the log of the Job
  # kubectl finds no ServiceAccount token in the Pod.
  kubectl logs job/trial -n __NS__ --tail=5 2>&1
  #> localhost:8080|token

  # Find out what prevents the mount
  # The setting can be in the Pod template or in the ServiceAccount.
  kubectl get cronjob,serviceaccount __JOB__ -n __NS__ -o yaml | grep -E '^  (kind|automount)'
repair: |
  # Mount the token
  kubectl patch serviceaccount __JOB__ -n __NS__ -p '{"automountServiceAccountToken": true}'
explanation: >-
  Without a token, kubectl in the Pod has no in-cluster configuration and tries `localhost:8080`. The setting can be
  on the ServiceAccount or on the Pod.
