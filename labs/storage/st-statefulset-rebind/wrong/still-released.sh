# Released volumes are not bound to new PVCs.
kubectl apply -f gazetteer.yaml
