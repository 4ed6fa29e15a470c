description: You allowed routes from every namespace.
breaks: [1]
replace:
  - from: '"Selector", "selector": {"matchLabels": {"gw": "__LABEL__"}}'
    to: '"All"'
  - from: "kubectl label namespace ward gw=__LABEL__\n"
    to: ''
