description: You also denied all ingress.
replace:
  - from: '- Egress'
    to: "- Ingress\n  - Egress"
