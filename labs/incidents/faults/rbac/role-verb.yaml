# yaml-language-server: $schema=../../fault.schema.json
id: role-verb
layer: rbac
skills: [container-logs, rbac]
title: A Role lacks a verb that the application needs
symptom: job
observed: {as: job-incomplete}
passage: rbac#overview
needs: [api-client]
changes: [job]
inject:
  - |
    kubectl patch role __JOB__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/rules/0/verbs", "value": ["get"]}]'
evidence:
  run: kubectl auth can-i list pods -n __NS__ --as=system:serviceaccount:__NS__:__JOB__
  pattern: ^no
investigation: |
  # Read the log of the Job
  # The error names the verb and the resource.
  kubectl logs job/trial -n __NS__ 2>&1
  #> cannot list resource \S+

  # Compare the Role with the error
  # `get` does not include `list`.
  kubectl get rolebindings -n __NS__ -o wide
  #> (ROLE|SERVICEACCOUNTS)
  kubectl describe role __JOB__ -n __NS__
  #> Resources|\[\]
repair: |
  # Add the verb
  kubectl patch role __JOB__ -n __NS__ --type=json \
    -p '[{"op": "add", "path": "/rules/0/verbs/-", "value": "list"}]'
wrong:
  - kubectl create rolebinding __JOB__-edit -n __NS__ --clusterrole=edit --serviceaccount=__NS__:__JOB__
explanation: >-
  The log of the Job names the verb and the resource that are forbidden. `get` reads one object by name, and reading a
  collection requires `list`.
