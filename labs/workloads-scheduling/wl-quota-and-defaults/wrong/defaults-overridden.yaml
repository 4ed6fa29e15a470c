description: You created the LimitRange, but also hard-coded the resources in the Deployment.
breaks: [2, constraints]
replace:
  - from: "kubectl rollout restart deployment __APP__ -n __NS__\n"
    to: |
      kubectl set resources deployment __APP__ -n __NS__ --requests=cpu=10m,memory=16Mi --limits=cpu=10m,memory=64Mi
