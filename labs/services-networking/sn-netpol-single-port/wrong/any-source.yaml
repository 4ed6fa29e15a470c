description: The from list is empty, which allows all sources.
breaks: [1]
replace:
  - from: "from:\n    - podSelector:\n        matchLabels:\n          job: __CLIENT__"
    to: 'from: []'
