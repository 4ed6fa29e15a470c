# Read the chart version and the values of the release
helm list -n hotel
#> (NAMESPACE|REVISION|STATUS|CHART)
helm get values lobby -n hotel
#> .

# Render the chart with these values
# `--set` takes precedence over a values file.
helm get values lobby -n hotel -o yaml > values.yaml
helm repo add depot http://charts.lab:8080
helm template annex depot/postcard -n __TARGET__ --version __VERSION__ -f values.yaml --set replicaCount=1 > annex.yaml

# Create the namespace, and apply the file
kubectl create namespace __TARGET__
kubectl apply -f annex.yaml

# Verify that the copy has one replica, and the chart version and port of lobby
sleep 15
kubectl get deployments -n __TARGET__ -L helm.sh/chart
#> (1/1) .* (postcard-__VERSION__)
kubectl get services -n __TARGET__
#> (8080)
