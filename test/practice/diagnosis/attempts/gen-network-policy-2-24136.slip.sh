# maple was tried first and never deleted before the right draft, birch, was applied.
kubectl apply -f maple.yaml
kubectl -n atlas describe netpol maple | tail -8
kubectl apply -f birch.yaml
