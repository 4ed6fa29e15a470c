description: You scaled the Deployment back to only 2 replicas.
breaks: [2]
replace:
  - from: --replicas=3
    to: --replicas=2
