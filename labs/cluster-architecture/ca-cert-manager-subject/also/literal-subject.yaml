description: Writes the subject as a distinguished name.
replace:
  - from: "  subject:\n    organizationalUnits:\n    - __UNIT__"
    to: "  literalSubject: CN=__NAME__.example.com,OU=__UNIT__"
