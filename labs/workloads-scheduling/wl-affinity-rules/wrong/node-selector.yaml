description: You pinned previewer to the node on which frame-cache currently runs.
breaks: [1]
replace:
  - from: |-
      affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      app: frame-cache
                  topologyKey: kubernetes.io/hostname
    to: "nodeSelector: {kubernetes.io/hostname: __CACHE_NODE__}"
