# You left the volumes Released, so they are not bound to new PVCs.
#breaks 2
kubectl apply -f gazetteer.yaml
