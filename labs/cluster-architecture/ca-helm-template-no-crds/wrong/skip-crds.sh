# You used --skip-crds, which skips only the crds directory. This chart does not have one.
#breaks 1, 2
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --skip-crds > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --skip-crds
