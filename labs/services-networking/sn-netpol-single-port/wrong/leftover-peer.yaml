description: You kept a podSelector from the documentation's example.
replace:
  - from: '- from:'
    to: "- from:\n    - podSelector: {matchLabels: {role: frontend}}"
