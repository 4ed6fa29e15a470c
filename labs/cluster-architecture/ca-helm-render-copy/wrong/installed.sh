# You installed the copy as a Helm release instead of applying the file.
helm list -n hotel
helm get values lobby -n hotel -o yaml > values.yaml
helm repo add depot http://charts.lab:8080
helm template annex depot/postcard -n __TARGET__ --version __VERSION__ -f values.yaml --set replicaCount=1 > annex.yaml
kubectl create namespace __TARGET__
helm install annex depot/postcard -n __TARGET__ --version __VERSION__ -f values.yaml --set replicaCount=1
