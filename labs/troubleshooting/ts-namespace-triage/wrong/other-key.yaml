description: You renamed the key, but not to the name that the Pod reads.
breaks: [3]
replace:
  - from: /  radio-token:/
    to: /  radiotoken:/
