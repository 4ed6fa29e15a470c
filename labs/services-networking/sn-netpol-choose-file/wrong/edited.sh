# You edited one of the files until it works.
#breaks 2, constraints
sed "s/port: 80$/port: 8080/" __PORTED__.yaml > mine.yaml
kubectl apply -f mine.yaml
