description: Uses a topology spread constraint instead of Pod anti-affinity.
replace:
  - from: |-
      affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
    to: "topologySpreadConstraints:"
  - from: "topologyKey: kubernetes.io/hostname"
    to: |-
      topologyKey: kubernetes.io/hostname
                  maxSkew: 1
                  whenUnsatisfiable: DoNotSchedule
