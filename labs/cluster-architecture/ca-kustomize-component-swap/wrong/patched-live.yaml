description: You set the production maximum only in the cluster, so the next apply reverts it.
breaks: [3, 4]
replace:
  - from: |
      cat >> overlays/prod/kustomization.yaml <<'EOF'
      patches:
        - target:
            kind: HorizontalPodAutoscaler
            name: __APP__
          patch: |-
            - op: replace
              path: /spec/maxReplicas
              value: __PRODMOST__
      EOF
    to: ""
after: kubectl patch hpa __APP__ -n __APP__-prod -p '{"spec":{"maxReplicas":__PRODMOST__}}'
