# yaml-language-server: $schema=../../fault.schema.json
id: role-api-group
layer: rbac
skills: [container-logs, rbac]
title: A Role names the wrong API group
symptom: job
observed: {as: job-incomplete}
passage: rbac#common-mistakes
needs: [api-client]
changes: [job]
inject:
  - |
    kubectl patch role __JOB__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/rules/1/apiGroups", "value": [""]}]'
evidence:
  run: kubectl auth can-i list deployments -n __NS__ --as=system:serviceaccount:__NS__:__JOB__
  pattern: ^no
investigation: |
  # Read the log of the Job
  # The error names the verb, the resource and the API group.
  kubectl logs job/trial -n __NS__ 2>&1
  #> cannot list resource \S+ in API group \S+

  # Compare the Role with the error
  # It has `deployments` in the core group, instead of `deployments.apps`.
  kubectl get rolebindings -n __NS__ -o wide
  #> (ROLE|SERVICEACCOUNTS)
  kubectl describe role __JOB__ -n __NS__
  #> Resources|\[\]
repair: |
  # Correct the API group
  # `""` is the core group, which has Pods. Deployments are in `apps`.
  kubectl patch role __JOB__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/rules/1/apiGroups", "value": ["apps"]}]'
explanation: >-
  The Role grants access to `deployments` in the core group, but Deployments are in `apps`. RBAC accepts rules for
  resources that do not exist.
