description: You limited scale-up to a percentage instead of a number of Pods.
breaks: [3]
replace:
  - from: "type: Pods"
    to: "type: Percent"
