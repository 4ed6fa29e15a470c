description: You left the Deployment scaled to zero.
breaks: [3]
after: kubectl scale deployment ledger -n __SPACE__ --replicas=0
