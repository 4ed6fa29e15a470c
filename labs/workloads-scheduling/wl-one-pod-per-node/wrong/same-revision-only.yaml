description: The rule applies only to Pods of the same revision, so an old and a new Pod can share a node.
breaks: [1]
replace:
  - from: "topologyKey: kubernetes.io/hostname"
    to: |-
      topologyKey: kubernetes.io/hostname
                  matchLabelKeys: [pod-template-hash]
