# You uninstalled the release, which deletes its resources, and only then rolled back.
helm uninstall postcard -n mailroom --keep-history
helm history postcard -n mailroom
helm rollback postcard 2 -n mailroom --wait
helm get values postcard -n mailroom
helm repo add post http://charts.lab:8080
helm upgrade postcard post/postcard --version 1.4.0 -n mailroom --reuse-values --set replicaCount=__REPLICAS__ --wait
