description: You did not pause the rollout, so each command creates its own revision.
breaks: [2]
replace:
  - from: "kubectl rollout pause deployment __APP__ -n __NS__\n"
    to: ""
  - from: "kubectl rollout resume deployment __APP__ -n __NS__\n"
    to: ""
