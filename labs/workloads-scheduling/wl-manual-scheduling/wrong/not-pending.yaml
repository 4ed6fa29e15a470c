description: You assigned the Pod to the node from the start.
breaks: [2]
replace:
  - from: kubectl run pinned -n __NS__ --image=nginx:1.29
    to: "true"
  - from: get pod pinned -n __NS__ -o yaml
    to: run pinned -n __NS__ --image=nginx:1.29 --dry-run=client -o yaml
