description: Production has the same maximum as staging.
breaks: [3]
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
