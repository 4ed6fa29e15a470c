description: You corrected the defaults after the Pods were created, so they keep the first, wrong request.
breaks: [2]
replace:
  - from: "cpu: __CPU__m"
    to: "cpu: 100m"
after: |
  kubectl patch limitrange guild-defaults -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/limits/0/defaultRequest/cpu","value":"__CPU__m"}]'
