description: You included the cluster-scoped resource types.
breaks: [1]
replace:
  - from: " --namespaced -o name >"
    to: " -o name >"
