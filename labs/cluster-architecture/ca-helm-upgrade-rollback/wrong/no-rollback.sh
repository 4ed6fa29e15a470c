# You upgraded without rolling back first.
#breaks 1
helm upgrade postcard postcard --repo http://charts.lab:8080 --version 1.4.0 -n mailroom --reuse-values --set replicaCount=__REPLICAS__
