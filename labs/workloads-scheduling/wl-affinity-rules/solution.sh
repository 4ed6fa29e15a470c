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
            - weight: __LOW__
              preference:
                matchExpressions:
                  - {key: power, operator: In, values: [solar]}
'
kubectl rollout status deployment previewer -n studio
kubectl rollout status deployment renderer -n studio
