# You guessed the plural names instead of looking them up.
kubectl get crds -l operator=folio
kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: __ROLE__
  namespace: folio
rules:
  - apiGroups: [__SEARCH__.folio.example]
    resources: [indexes]
    verbs: [get, list, create, delete]
  - apiGroups: [__STORE__.folio.example]
    resources: [corpuses]
    verbs: [get, list]
EOF
kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__
