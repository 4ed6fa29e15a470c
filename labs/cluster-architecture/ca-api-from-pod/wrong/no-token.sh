# You omitted the token from the second request, which is then denied as anonymous.
kubectl run __POD__ -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"serviceAccountName":"__ACCOUNT__"}}'
kubectl wait --for=condition=Ready pod/__POD__ -n __NS__ --timeout=60s
call() {
  kubectl exec __POD__ -n __NS__ -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount &&
    curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/__NS__/'$1
}
call __ALLOWED__ > allowed.json
kubectl exec __POD__ -n __NS__ -- curl -sk https://kubernetes.default.svc/api/v1/namespaces/__NS__/__DENIED__ > denied.json
