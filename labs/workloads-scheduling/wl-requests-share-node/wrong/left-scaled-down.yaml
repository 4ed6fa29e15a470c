description: You did not scale the Deployment up again.
breaks: [3]
replace:
  - from: |
      kubectl scale deployment __APP__ -n __NS__ --replicas=__REPLICAS__
    to: ""
