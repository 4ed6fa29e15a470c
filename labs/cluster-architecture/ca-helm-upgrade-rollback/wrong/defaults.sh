# The earlier values are reset to the chart's defaults.
#breaks 2
helm rollback postcard 2 -n mailroom
helm upgrade postcard postcard --repo http://charts.lab:8080 --version 1.4.0 -n mailroom --set replicaCount=__REPLICAS__
