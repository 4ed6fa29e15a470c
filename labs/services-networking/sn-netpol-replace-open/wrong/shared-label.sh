# The namespace scratch has the same team label.
kubectl apply -f __TEAM__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
