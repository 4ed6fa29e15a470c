description: You exposed a path that the Ingress does not have.
replace:
  - from: 'value: /letters'
    to: "value: /letters\n    - path: {type: PathPrefix, value: /admin}"
