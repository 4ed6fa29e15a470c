description: You also denied all egress from the selected Pods.
breaks: [constraints]
replace:
  - from: '- Ingress'
    to: "- Ingress\n  - Egress"
