# The release takes ownership of the CRDs.
#breaks 2, constraints
helm repo add dock http://charts.lab:8080
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --set crds.install=false > flagship.yaml
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --take-ownership
