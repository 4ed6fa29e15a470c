description: The first provider is used for writing, so nothing is encrypted.
replace:
  - from: "      - identity: {}\n"
    to: ""
  - from: "providers:"
    to: |-
      providers:
            - identity: {}
