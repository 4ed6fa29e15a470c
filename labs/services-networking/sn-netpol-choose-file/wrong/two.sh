# You applied the correct file and a more permissive one.
#breaks 2, constraints
kubectl apply -f __FITS__.yaml -f __JOINED__.yaml
