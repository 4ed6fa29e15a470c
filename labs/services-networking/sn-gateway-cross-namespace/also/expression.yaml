description: Uses matchExpressions and the v1beta1 version of ReferenceGrant.
replace:
  - from: '"matchLabels": {"gw": "__LABEL__"}'
    to: '"matchExpressions": [{"key": "gw", "operator": "In", "values": ["__LABEL__"]}]'
  - from: k8s.io/v1
    to: k8s.io/v1beta1
