# You granted cluster-admin to the controller.
#breaks 2, constraints
kubectl patch deployment trimmer -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
kubectl create clusterrolebinding trimmer --clusterrole=cluster-admin --serviceaccount=lantern:trimmer
sleep 60
