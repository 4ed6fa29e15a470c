description: You installed the copy as a Helm release instead of applying the file.
breaks: [2, constraints]
replace:
  - from: kubectl apply -f annex.yaml
    to: helm install annex depot/postcard -n __TARGET__ --version __VERSION__ -f values.yaml --set replicaCount=1
