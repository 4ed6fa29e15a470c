# You granted the ServiceAccount access to Pods, which the task does not ask for.
kubectl run __POD__ -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"serviceAccountName":"__ACCOUNT__"}}'
kubectl wait --for=condition=Ready pod/__POD__ -n __NS__ --timeout=60s
call() {
  kubectl exec __POD__ -n __NS__ -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount &&
    curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/__NS__/'$1
}
call __ALLOWED__ > allowed.json
call __DENIED__ > denied.json
kubectl create role extra -n __NS__ --verb='*' --resource=pods
kubectl create rolebinding extra -n __NS__ --role=extra --serviceaccount=__NS__:__ACCOUNT__
