# You saved the complete CRD manifests instead of the list that kubectl get prints.
#breaks 1, 2
kubectl get crd -o yaml > crds.txt
kubectl get crd plots.orchard.example.com -o yaml > field.txt
