description: With the Recreate strategy, Pods of different revisions never run at the same time.
replace:
  - from: "  template:"
    to: "  strategy: {type: Recreate}\n  template:"
  - from: "topologyKey: kubernetes.io/hostname"
    to: |-
      topologyKey: kubernetes.io/hostname
                  matchLabelKeys: [pod-template-hash]
