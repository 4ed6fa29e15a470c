description: You pointed the volume to the control plane node, which has no such disk and is tainted.
breaks: [2]
replace:
  - from: __NODE__
    to: controlplane
