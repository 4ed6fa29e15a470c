description: You created the Secret in the default namespace.
replace:
  - from: '-n __NS__ --cert'
    to: '--cert'
