# The permissive policy still allows every Pod.
kubectl apply -f __RIGHT__.yaml
