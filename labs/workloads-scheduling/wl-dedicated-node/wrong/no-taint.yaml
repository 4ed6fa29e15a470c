description: Without a taint, other Pods can still run on the node.
replace:
  - from: "kubectl taint node __NODE__ __KEY__=__VALUE__:NoExecute\n"
    to: ""
