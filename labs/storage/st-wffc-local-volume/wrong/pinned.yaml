description: You set nodeName, which bypasses the scheduler, so the PVC never binds.
breaks: [3, constraints]
replace:
  - from: "  containers:"
    to: "  nodeName: __NODE__\n  containers:"
