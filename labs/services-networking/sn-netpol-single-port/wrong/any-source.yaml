description: The from list is empty, which allows all sources.
replace:
  - from: "from:\n    - podSelector:\n        matchLabels:\n          job: __CLIENT__"
    to: 'from: []'
