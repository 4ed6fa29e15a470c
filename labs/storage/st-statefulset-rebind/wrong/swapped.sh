# The first PVC is bound to the smaller volume, which belongs to the second replica.
#breaks 2
kubectl patch pv __FIRST__ --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
kubectl patch pv __SECOND__ --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
kubectl apply -f gazetteer.yaml
