# Generate the Pod, and set its ServiceAccount
# See `kubectl explain pod.spec.serviceAccountName`.
kubectl run __POD__ -n __NS__ --image=nginx:1.29 --dry-run=client -o yaml > pod.yaml
kubectl patch --local -f pod.yaml -o yaml -p '{"spec":{"serviceAccountName":"__ACCOUNT__"}}' | kubectl apply -f -
kubectl wait pod __POD__ -n __NS__ --for=condition=Ready

# Request the __KIND__s from inside the Pod
# The kubelet mounts the token and the CA certificate in this directory. The single quotes make the Pod's shell read the token, and the redirection after them saves the response outside the Pod.
#docs Without using a proxy
kubectl exec __POD__ -n __NS__ -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount; curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/__NS__/__ALLOWED__' > allowed.json

# Repeat the request for the __OTHER__s
kubectl exec __POD__ -n __NS__ -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount; curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/__NS__/__DENIED__' > denied.json

# Verify that one response is a list, and that the other denies the ServiceAccount
# The error must name the ServiceAccount, not `system:anonymous`. Its permissions must still cover only the __KIND__s.
head allowed.json
#> "kind": "__KIND__List"
cat denied.json
#> (User \S+ cannot list resource \S+)
#> "code": 403
kubectl auth can-i --list -n __NS__ --as=system:serviceaccount:__NS__:__ACCOUNT__
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
kubectl get pod __POD__ -n __NS__
#> 1/1 +Running
