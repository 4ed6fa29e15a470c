description: You did not scale the Deployment.
breaks: [2]
replace:
  - from: |
      kubectl scale deployment ovens -n bakery --replicas=__COUNT__
    to: ""
