# The limit leaves no memory for the process's overhead.
#breaks 2
kubectl set resources deployment __APP__ -n __NS__ --limits=memory=__NEEDS__Mi
