# You deleted a PersistentVolume, which stays Terminating only as long as it is bound.
kubectl get pv
kubectl patch pv __FIRST__ --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
kubectl patch pv __SECOND__ --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
kubectl apply -f gazetteer.yaml
kubectl rollout status statefulset gazetteer -n __NS__
kubectl delete pv __FIRST__ --wait=false
