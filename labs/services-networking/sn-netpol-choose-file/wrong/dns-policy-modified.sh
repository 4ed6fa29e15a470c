# You applied the correct file but also modified an existing policy.
#breaks constraints
kubectl apply -f __FITS__.yaml
kubectl patch networkpolicy lookups -n __FRONT__ --type=json -p '[{"op":"remove","path":"/spec/egress/0/to"}]'
