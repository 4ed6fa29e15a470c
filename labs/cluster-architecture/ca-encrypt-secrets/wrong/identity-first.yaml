description: You listed identity first, so it is used for writing and nothing is encrypted.
breaks: [1]
replace:
  - from: "      - identity: {}\n"
    to: ""
  - from: "providers:"
    to: |-
      providers:
            - identity: {}
