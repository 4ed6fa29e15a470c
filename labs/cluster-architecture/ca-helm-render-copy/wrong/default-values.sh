# You rendered the chart with its default values instead of the required ones.
#breaks 1
helm repo add depot http://charts.lab:8080
helm template annex depot/postcard -n __TARGET__ --version __VERSION__ --set replicaCount=1 > annex.yaml
kubectl create namespace __TARGET__
kubectl apply -f annex.yaml
