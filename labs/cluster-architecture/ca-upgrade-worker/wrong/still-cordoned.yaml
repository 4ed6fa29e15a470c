description: You did not uncordon the node, so no new Pods are scheduled on it.
breaks: [4]
replace:
  - from: "kubectl uncordon __NODE__\n"
    to: ""
