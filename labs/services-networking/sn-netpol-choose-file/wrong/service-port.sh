# You used the Service port instead of the container port.
#breaks 2, constraints
kubectl apply -f __PORTED__.yaml
