description: Scales to 0 and back instead of using matchLabelKeys.
before: |
  kubectl scale deployment __APP__ -n __NS__ --replicas=0
  kubectl wait pod -n __NS__ -l app=__APP__ --for=delete --timeout=60s
replace:
  - from: |-
      matchLabels:
                  app: __APP__
              matchLabelKeys:
              - pod-template-hash
    to: "matchExpressions: [{key: app, operator: In, values: [__APP__]}]"
  - from: |-
      matchLabels:
                        app: __APP__
    to: "matchExpressions: [{key: app, operator: In, values: [__APP__]}]"
  - from: "weight: 100"
    to: "weight: 1"
  - from: kubectl rollout
    to: |-
      kubectl scale deployment __APP__ -n __NS__ --replicas=4
      kubectl rollout
