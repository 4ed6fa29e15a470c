description: Uses matchExpressions and a fully qualified image name.
replace:
  - from: "matchLabels:\n      tier: __TIER__"
    to: "matchExpressions: [{key: tier, operator: In, values: [__TIER__]}]"
  - {from: nginx:1.29, to: docker.io/library/nginx:1.29}
