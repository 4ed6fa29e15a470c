description: The resource is cluster-scoped.
breaks: [1]
replace:
  - from: Namespaced
    to: Cluster
