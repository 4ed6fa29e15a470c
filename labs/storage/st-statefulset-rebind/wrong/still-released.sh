# You left the volumes Released, so they are not bound to new PVCs.
kubectl apply -f gazetteer.yaml
