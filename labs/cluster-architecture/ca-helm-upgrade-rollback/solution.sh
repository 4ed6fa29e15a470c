# Find the last successful revision
helm history postcard -n mailroom
#> (STATUS|CHART)

# Roll back to it
helm rollback postcard 2 -n mailroom --wait
helm get values postcard -n mailroom

# Upgrade, and keep these values
# Without `--reuse-values`, `--set` would reset all other values to the chart's defaults. It also keeps the old chart's defaults, so use `--reset-then-reuse-values` if the new version needs new ones.
helm repo add post http://charts.lab:8080
helm upgrade postcard post/postcard --version 1.4.0 -n mailroom --reuse-values --set replicaCount=__REPLICAS__ --wait

# Verify the history, the values and the replicas
# The history must end with the rollback and the upgrade. The earlier values must still be there.
helm history postcard -n mailroom
#> (STATUS|CHART)
helm get values postcard -n mailroom
kubectl get deployments -n mailroom
