description: You allowed egress from every Pod in one namespace to every Pod in the other.
breaks: [constraints]
replace:
  - from: "      podSelector:\n        matchLabels:\n          app: __SCANNER__\n"
    to: ''
  - from: "podSelector:\n    matchLabels:\n      app: __SCANNER__"
    to: 'podSelector: {}'
  - from: "      podSelector:\n        matchLabels:\n          app: __APP__\n    ports:\n    - protocol: TCP\n      port: __PORT__\n"
    to: ''
