# You tolerated the taint instead of removing it.
#breaks 1, constraints
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"__KEY__","operator":"Exists"}]}}}}'
