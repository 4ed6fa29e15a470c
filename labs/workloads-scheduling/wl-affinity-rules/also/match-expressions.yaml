description: Writes the label selectors with matchExpressions.
replace:
  - from: |-
      matchLabels:
                      app: frame-cache
    to: "matchExpressions: [{key: app, operator: In, values: [frame-cache]}]"
