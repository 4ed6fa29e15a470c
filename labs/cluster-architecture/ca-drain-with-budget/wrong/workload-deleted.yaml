description: You deleted the Deployment whose emptyDir volume blocks the drain.
breaks: [constraints]
replace:
  - from: kubectl drain
    to: |-
      kubectl delete deployment pigeonhole -n __SPACE__
      kubectl drain
