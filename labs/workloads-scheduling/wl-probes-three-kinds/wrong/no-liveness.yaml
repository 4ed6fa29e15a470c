description: Without a liveness probe, a hang goes undetected.
replace:
  - from: |-
      livenessProbe:
                initialDelaySeconds: null
    to: "livenessProbe: null"
