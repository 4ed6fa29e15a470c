description: You listed the namespaced resources instead of the cluster-scoped ones.
breaks: [1]
replace:
  - from: --namespaced=false
    to: --namespaced=true
