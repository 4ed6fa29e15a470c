# The ClusterRoleBinding still grants the access.
#breaks 1, 2, 3
echo month-end > bindings.txt
kubectl patch rolebinding month-end -n payroll --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
