description: With two nodes, a required anti-affinity leaves two Pods Pending.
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
