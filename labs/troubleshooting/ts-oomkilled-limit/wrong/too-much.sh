# The limit exceeds the maximum of the LimitRange.
#breaks 2
kubectl set resources deployment __APP__ -n __NS__ --limits=memory=512Mi
