# The permissive policy still allows every Pod.
#breaks 1
kubectl apply -f __RIGHT__.yaml
