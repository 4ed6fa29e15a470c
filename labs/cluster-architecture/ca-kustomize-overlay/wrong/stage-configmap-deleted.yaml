description: You deleted the ConfigMap of the staging Deployment, which then cannot start another Pod.
breaks: [constraints]
after: kubectl delete $(kubectl get configmap -n stage-line -o name | grep press) -n stage-line
