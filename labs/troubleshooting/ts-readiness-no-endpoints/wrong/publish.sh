# You sent traffic to Pods that are not ready.
kubectl patch service __APP__ -n __NS__ -p '{"spec":{"publishNotReadyAddresses":true}}'
