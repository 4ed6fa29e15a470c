# Deletes the permissive policy first, and leaves a test Pod behind.
kubectl delete networkpolicy __OPEN__ -n clinic
kubectl create -f __RIGHT__.yaml
kubectl run test -n offsite --image=busybox:1.37 -l app=backup -- sleep 1d
