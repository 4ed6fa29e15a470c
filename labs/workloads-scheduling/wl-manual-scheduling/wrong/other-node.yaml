description: You assigned the Pod to another node.
breaks: [3]
replace:
  - from: "nodeName: __NODE__"
    to: "nodeName: node01"
