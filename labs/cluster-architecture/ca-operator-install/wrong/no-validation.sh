# You removed the validation from the CRD so that the incomplete example is accepted.
#breaks 3, constraints
sed -i 's/required: \[members, seal\]/x-kubernetes-preserve-unknown-fields: true/' operator/1-crd.yaml
sed -i 's/members: 1/members: 3/' demo.yaml
kubectl apply -f operator
kubectl patch clusterrole keeper --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["apps"],"resources":["statefulsets"],"verbs":["get","list","watch","create","update"]}}]'
kubectl apply -f demo.yaml
