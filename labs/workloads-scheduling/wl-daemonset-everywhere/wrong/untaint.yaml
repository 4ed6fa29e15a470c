description: You removed the taints instead of tolerating them.
breaks: [constraints]
before: |
  kubectl patch node controlplane --type=merge -p '{"spec":{"taints":null}}'
  kubectl patch node node02 --type=merge -p '{"spec":{"taints":null}}'
replace:
  - from: "      tolerations:\n      - operator: Exists\n"
    to: ""
