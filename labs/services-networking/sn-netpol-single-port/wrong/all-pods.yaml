description: The policy's podSelector selects every Pod in the namespace instead of only the required ones.
breaks: [constraints]
replace:
  - from: "podSelector:\n    matchLabels:\n      job: shelf"
    to: 'podSelector: {}'
