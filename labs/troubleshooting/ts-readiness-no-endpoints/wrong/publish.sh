# You sent traffic to Pods that are not ready.
#breaks 1, 2, constraints
kubectl patch service __APP__ -n __NS__ -p '{"spec":{"publishNotReadyAddresses":true}}'
