description: You removed the protection from the PVC while the Pod still uses it.
breaks: [2]
replace:
  - from: kubectl delete pod __USER__ -n fair
    to: kubectl patch pvc ticket-scans -n fair --type=merge -p '{"metadata":{"finalizers":null}}'
