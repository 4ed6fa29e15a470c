# Find the last successful revision
helm history postcard -n mailroom
#> (STATUS|CHART)

# Roll back to it
helm rollback postcard 2 -n mailroom --wait
helm get values postcard -n mailroom

# Upgrade, and keep these values
# Without `--reuse-values`, `--set` would reset all other values to the chart's defaults.
helm repo add post http://charts.lab:8080
helm upgrade postcard post/postcard --version 1.4.0 -n mailroom --reuse-values --set replicaCount=__REPLICAS__ --wait

# Verify the release, its values and its replicas
helm list -n mailroom
#> (NAMESPACE|REVISION|STATUS|CHART)
helm get values postcard -n mailroom
kubectl get deployments -n mailroom
