description: You kept a podSelector from the documentation's example.
breaks: [1]
replace:
  - from: '- from:'
    to: "- from:\n    - podSelector: {matchLabels: {role: frontend}}"
