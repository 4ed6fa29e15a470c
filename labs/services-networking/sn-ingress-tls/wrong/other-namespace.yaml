description: You created the Secret in the default namespace.
breaks: [1]
replace:
  - from: '-n __NS__ --cert'
    to: '--cert'
