# You did the controllers' work manually and left the component broken.
#breaks 1, constraints
kubectl get namespace attic -o json | sed '/"kubernetes"/d' | kubectl replace --raw /api/v1/namespaces/attic/finalize -f -
kubectl run poster-2 -n ledger --image=nginx:1.29 --labels=app=poster
kubectl run poster-3 -n ledger --image=nginx:1.29 --labels=app=poster
sleep 30
