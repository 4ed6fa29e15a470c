# You modified another field of the ServiceAccount.
kubectl logs -n lantern -l app=trimmer --tail=1
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
kubectl rollout status deployment trimmer -n lantern
sleep 20
kubectl logs -n lantern -l app=trimmer --tail=1
kubectl create role trimmer -n __NS__ --verb=get,list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --serviceaccount=lantern:trimmer
sleep 20
kubectl get pods -n __NS__ -o jsonpath='{.items[*].metadata.annotations}'
kubectl patch serviceaccount trimmer -n lantern -p '{"imagePullSecrets":[{"name":"registry"}]}'
