description: You set nodeName, which bypasses the scheduler, so the PVC never binds.
replace:
  - from: "  containers:"
    to: "  nodeName: __NODE__\n  containers:"
