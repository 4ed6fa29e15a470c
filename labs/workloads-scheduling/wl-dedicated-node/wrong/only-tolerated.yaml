description: You added only a toleration, which allows the Pods on the node but does not require it.
breaks: [3]
replace:
  - from: "      nodeSelector:\n        __KEY__: __VALUE__\n"
    to: ""
