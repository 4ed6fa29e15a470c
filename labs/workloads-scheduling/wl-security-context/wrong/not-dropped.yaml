description: You added the capability, but kept the default ones.
breaks: [2]
replace:
  - from: |-
      drop:
                  - ALL
                  add:
    to: "add:"
