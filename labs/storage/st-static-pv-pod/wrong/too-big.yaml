description: You requested more than the capacity of the volume, so the PVC stays Pending.
breaks: [2]
replace:
  - from: __SIZE__
    to: 2Gi
