description: You set nodeName, which bypasses the scheduler and ignores the label.
breaks: [3, constraints]
replace:
  - from: |-
      nodeSelector:
              __KEY__: __VALUE__
    to: "nodeName: __NODE__"
