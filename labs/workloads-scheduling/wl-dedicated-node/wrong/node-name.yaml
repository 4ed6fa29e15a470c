description: You set nodeName, which bypasses the scheduler and ignores the label.
replace:
  - from: |-
      nodeSelector:
              __KEY__: __VALUE__
    to: "nodeName: __NODE__"
