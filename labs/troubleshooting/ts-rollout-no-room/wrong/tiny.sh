# The request is far below what the node can reserve.
kubectl set resources deployment kiln -n __NS__ --requests=memory=64Mi
