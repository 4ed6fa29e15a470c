description: Uses exclusive bounds, adds another short name, and preserves all unknown fields.
replace:
  - from: "- __SHORT__"
    to: |-
      - __SHORT__
          - light
  - from: "minimum: 1"
    to: |-
      minimum: 0
                      exclusiveMinimum: true
  - from: |2-
                status:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
    to: "        x-kubernetes-preserve-unknown-fields: true"
