# You applied a wrong file, and then edited its policies until they allow only the required traffic.
#breaks 2, constraints
kubectl apply -f __JOINED__.yaml
kubectl patch networkpolicy __JOINED__-out -n __FRONT__ -p '{"spec":{"podSelector":{"matchLabels":{"app":"usher"}}}}'
kubectl patch networkpolicy __JOINED__-in -n __BACK__ --type=json -p '[{"op":"move","from":"/spec/ingress/0/from/1/podSelector","path":"/spec/ingress/0/from/0/podSelector"},{"op":"remove","path":"/spec/ingress/0/from/1"}]'
