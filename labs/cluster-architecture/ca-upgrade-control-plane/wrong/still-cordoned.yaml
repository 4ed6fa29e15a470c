description: You did not uncordon the node, so no new Pods are scheduled on it.
breaks: [3]
replace:
  - from: "ssh controlplane kubectl uncordon controlplane\n"
    to: ""
