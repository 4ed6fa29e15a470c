description: Adds a rule that allows nothing new.
replace:
  - from: 'port: __PORT__'
    to: "port: __PORT__\n  - from: [{podSelector: {matchLabels: {job: __CLIENT__, shift: day}}}]\n    ports: [{port: __PORT__, endPort: __PORT__}]"
