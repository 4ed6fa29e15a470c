description: You omitted the optional field, so the store must be unsealed manually.
replace:
  - from: "  seal: __SEAL__\n"
    to: ""
