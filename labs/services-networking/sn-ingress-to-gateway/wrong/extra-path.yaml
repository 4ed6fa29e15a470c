description: You exposed a path that the Ingress does not have.
breaks: [2]
replace:
  - from: 'value: /letters'
    to: "value: /letters\n    - path: {type: PathPrefix, value: /admin}"
