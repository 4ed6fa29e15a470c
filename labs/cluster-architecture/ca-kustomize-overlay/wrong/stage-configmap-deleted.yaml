description: Without its ConfigMap, the staging Deployment cannot start another Pod.
after: kubectl delete $(kubectl get configmap -n stage-line -o name | grep press) -n stage-line
