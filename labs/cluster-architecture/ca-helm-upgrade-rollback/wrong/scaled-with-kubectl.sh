# The replica count is only in the Deployment, and not in the release's values.
#breaks 2
helm rollback postcard 2 -n mailroom
helm upgrade postcard postcard --repo http://charts.lab:8080 --version 1.4.0 -n mailroom --reuse-values
kubectl scale deployment postcard -n mailroom --replicas=__REPLICAS__
