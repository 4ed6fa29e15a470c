description: The rollout does not start until the Deployment is resumed.
replace:
  - from: |
      kubectl rollout resume deployment __APP__ -n __NS__
      kubectl rollout status deployment __APP__ -n __NS__
    to: ""
