description: You did not taint the node, so other Pods can still run on it.
breaks: [2]
replace:
  - from: "kubectl taint node __NODE__ __KEY__=__VALUE__:NoExecute\n"
    to: ""
