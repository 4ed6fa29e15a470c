description: You referred to the target port by its number instead of its name.
breaks: [2]
replace:
  - from: '--target-port=__NAME__'
    to: '--target-port=__PORT__'
