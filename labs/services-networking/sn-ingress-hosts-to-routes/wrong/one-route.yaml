description: A single route applies all rules to both hosts.
breaks: [1]
replace:
  - from: "---\napiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata:\n  name: api\n  namespace: __NS__\nspec:\n  parentRefs:\n  - name: entrance\n    sectionName: https\n  hostnames:\n  - api.__DOMAIN__\n  rules:\n"
    to: ''
  - from: '- www.__DOMAIN__'
    to: "- www.__DOMAIN__\n  - api.__DOMAIN__"
