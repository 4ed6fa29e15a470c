description: You changed the labels of the Pods.
breaks: [constraints]
replace:
  - from: "  template:\n"
    to: "  template:\n    metadata: {labels: {storage: persistent}}\n"
