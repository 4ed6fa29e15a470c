# The CRDs are still rendered. --skip-crds skips only the crds directory, which this chart does not have.
#breaks 1, 2
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --skip-crds > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --skip-crds
