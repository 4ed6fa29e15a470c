description: Encrypts ConfigMaps too, and rewrites the Secrets of all namespaces.
replace:
  - from: "- secrets"
    to: |-
      - secrets
            - configmaps
  - from: -n vineyard
    to: --all-namespaces
