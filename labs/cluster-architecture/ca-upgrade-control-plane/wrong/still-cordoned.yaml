description: You did not uncordon the node, so no new Pods are scheduled on it.
replace:
  - from: "ssh controlplane kubectl uncordon controlplane\n"
    to: ""
