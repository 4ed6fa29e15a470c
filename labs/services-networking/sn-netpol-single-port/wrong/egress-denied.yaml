description: You also denied all egress from the selected Pods.
replace:
  - from: '- Ingress'
    to: "- Ingress\n  - Egress"
