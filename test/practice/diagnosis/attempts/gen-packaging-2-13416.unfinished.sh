# The namespace exists and the right command was tried with --dry-run, but the release is not installed yet; the pulled
# chart and saved files are harmless.
helm repo add charts http://charts.lab:8080
helm pull charts/postcard --version 1.3.2 --untar
helm show values charts/postcard > defaults.yaml
kubectl create namespace glacier
helm template billing ./postcard -n glacier -f team-values.yaml --set service.port=8080 > preview.yaml
helm install billing charts/postcard --version 1.3.2 -n glacier -f team-values.yaml --set service.port=8080 --dry-run=client | head -5
