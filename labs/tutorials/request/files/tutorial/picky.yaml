apiVersion: v1
kind: Pod
metadata: {name: picky}
spec:
  containers:
    - {name: app, image: busybox, command: [sh, -c, 'echo I am picky; sleep 1d']}
  # The Pod is not evicted while the kubelet is stopped.
  tolerations:
    - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          preference:
            matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [controlplane]}
        - weight: 50
          preference:
            matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [node01]}
