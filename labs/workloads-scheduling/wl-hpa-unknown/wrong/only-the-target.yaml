description: One container still has no CPU request, so utilization cannot be calculated.
breaks: [2]
replace:
  - from: |
      kubectl set resources deployment __APP__ -n __NS__ -c __SIDECAR__ --requests=cpu=__REQUEST__
    to: ""
