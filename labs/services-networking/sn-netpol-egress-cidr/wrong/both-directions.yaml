description: You also denied all ingress.
breaks: [constraints]
replace:
  - from: '- Egress'
    to: "- Ingress\n  - Egress"
