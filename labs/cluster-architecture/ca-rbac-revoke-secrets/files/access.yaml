apiVersion: v1
kind: Namespace
metadata:
  name: payroll
---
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
apiVersion: v1
kind: ServiceAccount
metadata:
  name: __ACCOUNT__
  namespace: payroll
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: payslips
  namespace: payroll
---
apiVersion: v1
kind: Secret
metadata:
  name: bank-login
  namespace: payroll
stringData: {password: example-only}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: credentials
  namespace: payroll
rules:
  - apiGroups: ['']
    resources: [secrets]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: workloads
  namespace: payroll
rules:
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: settings-reader
rules:
  - apiGroups: ['']
    resources: [configmaps, secrets]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: month-end
  namespace: payroll
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: credentials}
subjects:
  - {kind: ServiceAccount, name: payslips, namespace: payroll}
  - {kind: ServiceAccount, name: __ACCOUNT__, namespace: __NS__}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: reconciliation
  namespace: payroll
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: credentials}
subjects:
  - {kind: ServiceAccount, name: __ACCOUNT__, namespace: payroll}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: reporting
  namespace: payroll
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: workloads}
subjects:
  - {kind: ServiceAccount, name: __ACCOUNT__, namespace: __NS__}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: platform-readers
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: settings-reader}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'platform-team'}
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: 'system:serviceaccount:__NS__:__ACCOUNT__'}
