description: An empty from list allows all sources.
replace:
  - from: "from:\n    - podSelector:\n        matchLabels:\n          job: __CLIENT__"
    to: 'from: []'
