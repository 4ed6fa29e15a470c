# You rendered a single template instead of the whole chart.
helm repo add dock http://charts.lab:8080
helm search repo dock/flagship --versions
helm show values dock/flagship --version __VERSION__
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --set crds.install=false -s templates/bridge-deployment.yaml > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --set crds.install=false
