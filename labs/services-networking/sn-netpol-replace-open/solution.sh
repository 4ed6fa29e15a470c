kubectl describe networkpolicies -n clinic
kubectl get namespaces --show-labels
kubectl apply -f __RIGHT__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
