description: You did not delete the Ingress.
breaks: [3]
replace:
  - from: |
      kubectl delete ingress visitors -n __NS__
    to: ""
