# The release is right, but helm template was run without -n armada, so the file is rendered for the namespace default.
helm repo add x http://charts.lab:8080
helm template flagship x/flagship --version=2.2.4 --set crds.install=false | tee ~/flagship.yaml | grep -c CustomResource
helm upgrade --install flagship x/flagship --version=2.2.4 --set crds.install=false -n armada --create-namespace --wait
