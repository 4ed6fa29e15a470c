description: The volume keeps the policy Delete, which the class had when it was provisioned.
breaks: [2]
replace:
  - from: "reclaimPolicy: Retain\n"
    to: ""
after: |
  kubectl get storageclass vault-fast -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' | kubectl replace --force -f -
