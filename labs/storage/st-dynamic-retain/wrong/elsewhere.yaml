description: You mounted the PVC at a directory that the container does not write to.
breaks: [3]
replace:
  - from: "volumes:"
    to: |-
      containers: [{name: writer, volumeMounts: [{$patch: replace}, {name: pages, mountPath: /mnt}]}]
            volumes:
  - from: rollout status
    to: rollout status --timeout=1m
