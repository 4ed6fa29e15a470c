description: You used a required anti-affinity, which allows only one Pod on each of the two nodes.
breaks: [2, 3]
replace:
  - from: |-
      preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        app: __APP__
                    topologyKey: kubernetes.io/hostname
    to: |-
      requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: __APP__}}}
