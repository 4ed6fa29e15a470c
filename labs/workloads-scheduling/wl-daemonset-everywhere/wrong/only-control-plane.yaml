description: You did not tolerate the taint on node02.
breaks: [2]
replace:
  - from: "operator: Exists"
    to: "{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}"
