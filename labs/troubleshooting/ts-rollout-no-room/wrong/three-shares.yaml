description: The replicas fit, but the next rolling update hangs again.
breaks: [1]
replace:
  - from: others) / 4
    to: others) * 3 / 10
  - from: "kubectl rollout restart deployment kiln -n __NS__\nkubectl rollout status deployment kiln -n __NS__ --timeout=60s\n"
    to: ''
