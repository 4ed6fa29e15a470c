# You pinned previewer to the node on which frame-cache currently runs.
kubectl patch deployment previewer -n studio --patch '
spec:
  template:
    spec:
      nodeSelector: {kubernetes.io/hostname: __CACHE_NODE__}
'
kubectl patch deployment renderer -n studio --patch '
spec:
  template:
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: __HIGH__
              preference:
                matchExpressions:
                  - {key: disk, operator: In, values: [nvme]}
            - weight: __LOW__
              preference:
                matchExpressions:
                  - {key: power, operator: In, values: [solar]}
'
