# You used the Service port instead of the container port.
kubectl apply -f __PORTED__.yaml
