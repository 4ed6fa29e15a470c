description: The optional field is not enabled, so the store must be unsealed manually.
breaks: [2]
replace:
  - from: "  seal: __SEAL__\n"
    to: ""
