# You removed the ConfigMaps by deleting both namespaces.
kubectl delete namespace __APP__-stage __APP__-prod
