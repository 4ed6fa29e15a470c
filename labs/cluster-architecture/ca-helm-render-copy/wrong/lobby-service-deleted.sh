# You deleted the Service of the release lobby.
helm list -n hotel
helm get values lobby -n hotel -o yaml > values.yaml
helm repo add depot http://charts.lab:8080
helm template annex depot/postcard -n __TARGET__ --version __VERSION__ -f values.yaml --set replicaCount=1 > annex.yaml
kubectl create namespace __TARGET__
kubectl apply -f annex.yaml
kubectl delete service lobby-postcard -n hotel
