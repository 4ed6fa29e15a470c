description: You did not label the node, so the node selector matches nothing.
breaks: [1]
replace:
  - from: |
      kubectl label node __NODE__ __KEY__=__VALUE__
    to: ""
