# You changed the labels of a namespace.
#breaks constraints
kubectl apply -f __RIGHT__.yaml
kubectl delete networkpolicy __OPEN__ -n clinic
kubectl label namespace offsite backups=yes
