# Find the value that controls the CRDs
# Its name differs between charts, so read the values of the version that you install.
helm repo add dock http://charts.lab:8080
helm show values dock/flagship --version __VERSION__ | grep -A1 ^crds

# Render the chart without the CRDs
helm template flagship dock/flagship --version __VERSION__ -n __SPACE__ --set crds.install=false > flagship.yaml

# Install the release with the same options
helm install flagship dock/flagship --version __VERSION__ -n __SPACE__ --create-namespace --set crds.install=false

# Verify the release, and that the file has no CustomResourceDefinition
# The release must have only the value for the CRDs. `diff` prints nothing if the file has the same manifests.
helm list -n __SPACE__
#> (NAMESPACE|REVISION|STATUS|CHART)
grep ^kind: flagship.yaml
helm get values flagship -n __SPACE__
helm get manifest flagship -n __SPACE__ | diff -B - flagship.yaml
