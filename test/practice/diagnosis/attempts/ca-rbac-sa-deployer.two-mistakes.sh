# The ClusterRole uses the core API group instead of apps, and it is bound by a ClusterRoleBinding instead of a
# RoleBinding.
cat > rbac.yml <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata:
  name: crane-bot
  namespace: shipyard
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workload-creator
rules:
- apiGroups: [""]
  resources: ["deployments", "statefulsets", "daemonsets"]
  verbs: ["create"]
EOF
kubectl apply -f rbac.yml
kubectl -n shipyard create clusterrolebinding crane-bot --clusterrole=workload-creator --serviceaccount=shipyard:crane-bot
