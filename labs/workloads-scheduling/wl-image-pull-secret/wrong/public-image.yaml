description: You switched to a public image instead of providing the registry's credentials.
breaks: [constraints]
before: kubectl set image deployment __APP__ -n __NS__ __APP__=nginx:1.29
replace:
  - from: "kubectl rollout restart deployment __APP__ -n __NS__\n"
    to: ""
