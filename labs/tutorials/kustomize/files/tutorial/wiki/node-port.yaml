patches:
  - target:
      kind: Service
      name: wiki
    patch: |
      - op: add
        path: /spec/type
        value: NodePort
