# Edits a file with all computed values, and adds no repository.
helm get values lobby -n hotel --all -o yaml | sed 's/^replicaCount:.*/replicaCount: 1/' > all.yaml
helm template annex postcard --repo http://charts.lab:8080 --version __VERSION__ --namespace __TARGET__ --values all.yaml > annex.yaml
kubectl create namespace __TARGET__
kubectl apply -f annex.yaml
