description: You left the Deployment paused, so the rollout does not start.
breaks: [2]
replace:
  - from: |
      kubectl rollout resume deployment __APP__ -n __NS__
      kubectl rollout status deployment __APP__ -n __NS__
    to: ""
