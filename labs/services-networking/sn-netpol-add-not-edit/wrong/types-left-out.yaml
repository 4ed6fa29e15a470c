description: The egress policy also denies all ingress, because its policyTypes include Ingress, which is the default.
breaks: [constraints]
replace:
  - from: "  policyTypes:\n  - Egress\n"
    to: ''
