description: You tolerated the taint for only an hour, after which the Pods are evicted.
breaks: [3]
replace:
  - from: "effect: NoExecute"
    to: |-
      effect: NoExecute
              tolerationSeconds: 3600
