description: You omitted policyTypes from the egress policy, which then also denies all ingress.
breaks: [constraints]
replace:
  - from: "  policyTypes:\n  - Egress\n"
    to: ''
