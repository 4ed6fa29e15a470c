description: You listed identity first, so it is used for writing and nothing is encrypted.
replace:
  - from: "      - identity: {}\n"
    to: ""
  - from: "providers:"
    to: |-
      providers:
            - identity: {}
