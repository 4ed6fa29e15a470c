# You reinstalled the release, which discards its history.
#breaks 1, constraints
helm get values postcard -n mailroom --revision 2 -o yaml > values.yaml
helm uninstall postcard -n mailroom
helm install postcard postcard --repo http://charts.lab:8080 --version 1.4.0 -n mailroom -f values.yaml --set replicaCount=__REPLICAS__
