description: You deleted the RoleBinding, so the ServiceAccount has lost its access.
breaks: [constraints]
after: kubectl delete rolebindings --all -n __NS__
