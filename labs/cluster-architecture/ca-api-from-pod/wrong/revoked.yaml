description: You deleted the RoleBinding, so the ServiceAccount has lost its access.
after: kubectl delete rolebindings --all -n __NS__
