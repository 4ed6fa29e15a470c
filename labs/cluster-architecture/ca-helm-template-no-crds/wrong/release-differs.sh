# You installed the release with a value that the file does not have.
#breaks constraints
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --set crds.install=false > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --set crds.install=false --set lookout.replicaCount=2
