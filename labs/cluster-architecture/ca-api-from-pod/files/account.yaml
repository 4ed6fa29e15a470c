apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: __ACCOUNT__
  namespace: __NS__
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: __ACCOUNT__
  namespace: __NS__
rules:
  - apiGroups: ['']
    resources: [__ALLOWED__]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: __ACCOUNT__
  namespace: __NS__
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: __ACCOUNT__}
subjects:
  - {kind: ServiceAccount, name: __ACCOUNT__, namespace: __NS__}
---
apiVersion: v1
kind: Secret
metadata:
  name: dome-controller
  namespace: __NS__
stringData:
  pin: '4471'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: night-schedule
  namespace: __NS__
data:
  opens: '21:30'
