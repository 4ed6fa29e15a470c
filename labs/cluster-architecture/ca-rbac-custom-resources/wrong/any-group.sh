# You used a wildcard for the API group, which also matches the kind Index of another group.
kubectl get crds -l operator=folio
kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: __ROLE__
  namespace: folio
rules:
  - apiGroups: ["*"]
    resources: [indices]
    verbs: [get, list, create, delete]
  - apiGroups: [__STORE__.folio.example]
    resources: [corpora]
    verbs: [get, list]
EOF
kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__
