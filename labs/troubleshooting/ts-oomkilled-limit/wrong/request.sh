# You raised the request instead of the limit.
#breaks 2
kubectl set resources deployment __APP__ -n __NS__ --requests=memory=128Mi
