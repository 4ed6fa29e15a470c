description: The target of the patch matches nothing, so the maximum is then corrected only in the cluster.
breaks: [3, 4]
replace:
  - from: |-
      name: __APP__
          patch
    to: |-
      name: autoscaler
          patch
after: kubectl patch hpa __APP__ -n __APP__-prod -p '{"spec":{"maxReplicas":__PRODMOST__}}'
