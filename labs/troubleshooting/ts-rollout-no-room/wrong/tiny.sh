# The request is far below what the node can reserve.
#breaks 1
kubectl set resources deployment kiln -n __NS__ --requests=memory=64Mi
