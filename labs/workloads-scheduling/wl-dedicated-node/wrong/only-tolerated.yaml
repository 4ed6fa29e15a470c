description: You added only a toleration, which allows the Pods on the node but does not require it.
replace:
  - from: "      nodeSelector:\n        __KEY__: __VALUE__\n"
    to: ""
