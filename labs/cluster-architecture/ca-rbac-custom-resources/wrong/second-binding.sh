# You also bound the ClusterRole view.
kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: __ROLE__
  namespace: folio
rules:
  - apiGroups: [__SEARCH__.folio.example]
    resources: [indices]
    verbs: [get, list, create, delete]
  - apiGroups: [__STORE__.folio.example]
    resources: [corpora]
    verbs: [get, list]
EOF
kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__
kubectl create rolebinding view -n folio --clusterrole=view --serviceaccount=folio:__ACCOUNT__
