# You granted the permissions in the controller's namespace instead of the Pods' namespace.
#breaks 2
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
kubectl create role trimmer -n lantern --verb=list,patch --resource=pods
kubectl create rolebinding trimmer -n lantern --role=trimmer --serviceaccount=lantern:trimmer
sleep 60
