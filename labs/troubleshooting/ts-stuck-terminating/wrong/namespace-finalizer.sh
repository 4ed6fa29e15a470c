# You forced the deletion of the namespace, which leaves the Booth in etcd.
#breaks 1
kubectl get namespace __OLD__ -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/__OLD__/finalize -f -
kubectl describe pvc ticket-scans -n fair
kubectl delete pod __USER__ -n fair
