description: You triggered the rollout by changing the image instead of restarting the Deployment.
replace:
  - from: rollout restart deployment __APP__ -n __NS__
    to: set image deployment __APP__ -n __NS__ nginx=nginx:1.28
