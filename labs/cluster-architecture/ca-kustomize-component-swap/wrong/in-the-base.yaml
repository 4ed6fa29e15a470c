description: You set the production maximum in the base.
breaks: [2]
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
  - from: __MOST__
    to: __PRODMOST__
