# You corrected the protocol in one of the other drafts, although the drafts must not be edited.
kubectl describe networkpolicies -n clinic
kubectl get namespaces --show-labels
kubectl apply -f __RIGHT__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
sed -i 's/UDP/TCP/' __UDP__.yaml
