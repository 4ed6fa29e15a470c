description: The policy also has a podSelector of the documentation's example.
breaks: [1]
replace:
  - from: '- from:'
    to: "- from:\n    - podSelector: {matchLabels: {role: frontend}}"
