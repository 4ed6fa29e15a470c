description: You left a test Pod that tolerates the taint on the node.
breaks: [4]
after: kubectl run test -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"nodeName":"__NODE__","tolerations":[{"operator":"Exists"}]}}'
