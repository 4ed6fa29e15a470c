# You deleted a default deny policy.
#breaks constraints
kubectl apply -f __FITS__.yaml
kubectl delete networkpolicy closed -n __BACK__
