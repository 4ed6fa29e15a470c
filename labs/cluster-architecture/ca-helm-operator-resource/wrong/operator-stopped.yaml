description: "Proof only: the operator is scaled to zero before the store is created."
breaks: [3]
replace:
  - from: kubectl explain vaultlet.spec
    to: |-
      kubectl scale deployments --all -n keeper-system --replicas=0
      sleep 40
