description: The schema validates nothing.
breaks: [1]
replace:
  - from: |-
      required:
                  - color
                  properties:
                    color:
                      type: string
                      enum:
                      - __COLOR__
                      - green
                      - white
                    range:
                      type: integer
                      minimum: 1
                      maximum: __MOST__
    to: "x-kubernetes-preserve-unknown-fields: true"
