description: 'You swapped the selectors: podSelector selects the server, and from selects the client.'
breaks: [1, constraints]
replace:
  - from: "job: __CLIENT__\n    ports"
    to: "job: shelf\n    ports"
  - from: "job: shelf\n  policyTypes"
    to: "job: __CLIENT__\n  policyTypes"
