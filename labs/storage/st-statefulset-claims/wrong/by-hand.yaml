description: You deleted the PVCs manually instead of setting a retention policy.
breaks: [2]
replace:
  - from: "whenScaled: Delete"
    to: "whenScaled: Retain"
after: kubectl delete pvc data-abacus-1 -n __SPACE__
