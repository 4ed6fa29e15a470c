# You added a peer to the right draft.
#breaks constraints
kubectl apply -f __RIGHT__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
kubectl patch networkpolicy __RIGHT__ -n clinic --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"ipBlock":{"cidr":"172.17.0.0/16"}}}]'
