# Lists both API groups in one rule, although each has only one of the resources.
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
  - apiGroups: [__SEARCH__.folio.example, __STORE__.folio.example]
    resources: [indices, corpora]
    verbs: [get, list]
EOF
kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__
