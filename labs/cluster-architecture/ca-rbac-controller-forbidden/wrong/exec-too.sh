# You also allowed running commands in the Pods.
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
kubectl rollout status deployment trimmer -n lantern
sleep 20
kubectl create role trimmer -n __NS__ --verb=get,list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --serviceaccount=lantern:trimmer
sleep 20
kubectl patch role trimmer -n __NS__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/exec"],"verbs":["create"]}}]'
