description: Lists both API groups in one rule, although each has only one of the resources.
replace:
  - from: "  - __STORE__.folio.example"
    to: "  - __STORE__.folio.example\n  - __SEARCH__.folio.example"
  - from: "  - corpora"
    to: "  - corpora\n  - indices"
