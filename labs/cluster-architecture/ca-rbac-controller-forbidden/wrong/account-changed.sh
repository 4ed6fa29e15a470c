# You enabled token mounting on the ServiceAccount, so every new Pod that uses it gets a token.
#breaks constraints
kubectl patch serviceaccount trimmer -n lantern -p '{"automountServiceAccountToken":true}'
kubectl rollout restart deployment trimmer -n lantern
kubectl create role trimmer -n __NS__ --verb=list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --serviceaccount=lantern:trimmer
sleep 60
