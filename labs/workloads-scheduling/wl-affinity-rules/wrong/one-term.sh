# A single term matches only the nodes that have both labels.
kubectl patch deployment previewer -n studio --patch '
spec:
  template:
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: frame-cache}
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
                  - {key: power, operator: In, values: [solar]}
'
