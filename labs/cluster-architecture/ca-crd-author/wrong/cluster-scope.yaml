description: The resource is cluster-scoped.
replace:
  - from: Namespaced
    to: Cluster
