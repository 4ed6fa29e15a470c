# You removed the ConfigMaps by deleting both namespaces.
#breaks 1, 2, 4
kubectl delete namespace __APP__-stage __APP__-prod
