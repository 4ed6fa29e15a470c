description: You removed the liveness probe, so a hang goes undetected.
replace:
  - from: |-
      livenessProbe:
                initialDelaySeconds: null
    to: "livenessProbe: null"
