description: You used a preferred rule, which lets the additional replicas share a node.
breaks: [1]
replace:
  - from: |-
      requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      app: __APP__
                  topologyKey: kubernetes.io/hostname
    to: |-
      preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: __APP__}}}
