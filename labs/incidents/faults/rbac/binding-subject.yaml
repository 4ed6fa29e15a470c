# yaml-language-server: $schema=../../fault.schema.json
id: binding-subject
layer: rbac
skills: [container-logs, rbac, service-accounts]
title: A RoleBinding names a ServiceAccount in the wrong namespace
symptom: job
observed: {as: job-incomplete}
passage: rbac#overview
needs: [api-client]
changes: [job]
inject:
  - |
    kubectl patch rolebinding __JOB__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "default"}]'
evidence:
  run: kubectl auth can-i list pods -n __NS__ --as=system:serviceaccount:__NS__:__JOB__
  pattern: ^no
investigation: |
  # Read the log of the Job
  # The ServiceAccount of the Job has no permissions.
  kubectl logs job/trial -n __NS__ --tail=5 2>&1
  #> cannot list resource \S+

  # Look at its binding
  # The ServiceAccount is in `__NS__`, but the binding names one in `default`.
  kubectl get rolebindings -n __NS__ -o wide
  #> (ROLE|SERVICEACCOUNTS)
repair: |
  # Correct the namespace of the subject
  kubectl patch rolebinding __JOB__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "__NS__"}]'
candidates:
  delete-field:
    right: In a RoleBinding, the namespace of a ServiceAccount defaults to that of the binding.
explanation: >-
  The Role is correct, but it is bound to `default/__JOB__`. A ServiceAccount is identified by its namespace and its
  name.
