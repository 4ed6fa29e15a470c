description: You changed the labels of the Pods.
replace:
  - from: "  template:\n"
    to: "  template:\n    metadata: {labels: {storage: persistent}}\n"
