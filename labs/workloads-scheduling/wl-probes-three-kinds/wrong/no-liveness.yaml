description: You removed the liveness probe, so a hang goes undetected.
breaks: [2]
replace:
  - from: |-
      livenessProbe:
                initialDelaySeconds: null
    to: "livenessProbe: null"
