description: 'You swapped the selectors: podSelector selects the server, and from selects the client.'
replace:
  - from: "job: __CLIENT__\n    ports"
    to: "job: shelf\n    ports"
  - from: "job: shelf\n  policyTypes"
    to: "job: __CLIENT__\n  policyTypes"
