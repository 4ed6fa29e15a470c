# You granted the Role to every ServiceAccount in the namespace.
#breaks 2
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
kubectl rollout status deployment trimmer -n lantern
sleep 20
kubectl create role trimmer -n __NS__ --verb=list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --group=system:serviceaccounts:lantern
sleep 20
