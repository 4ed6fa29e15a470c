# The chart is rendered for the default namespace. -n selects another one.
#breaks 1
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship --version __VERSION__ --set crds.install=false > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --set crds.install=false
