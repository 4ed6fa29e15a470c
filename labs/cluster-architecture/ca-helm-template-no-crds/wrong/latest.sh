# The chart has the latest version. --version selects another one.
#breaks 1, 2
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship -n __SPACE__ --set crds.install=false > flagship.yaml
helm install flagship dock/flagship -n __SPACE__ --create-namespace --set crds.install=false
