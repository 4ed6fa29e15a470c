# The selector also matches the Pod of another Deployment.
#breaks 1
kubectl set selector service __APP__ -n __NS__ release=__NEW__
