description: You used a ClusterRoleBinding, which grants the permissions in every namespace.
breaks: [3, constraints]
replace:
  - from: rolebinding __ACCOUNT__ -n __SPACE__
    to: clusterrolebinding __ACCOUNT__
