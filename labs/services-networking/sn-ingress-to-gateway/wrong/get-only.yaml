description: You routed only GET requests for /letters, whereas the Ingress routes all methods.
breaks: [2]
replace:
  - from: 'value: /letters'
    to: "value: /letters\n      method: GET"
