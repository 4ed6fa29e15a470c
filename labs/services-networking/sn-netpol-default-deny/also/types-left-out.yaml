description: Omits policyTypes, which then defaults to Ingress and Egress. This allows no additional traffic.
replace:
  - from: "  policyTypes:\n  - Egress\n"
    to: ''
