# You selected namespaces by their team label, which the namespace scratch has too.
#breaks 2
kubectl apply -f __TEAM__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
