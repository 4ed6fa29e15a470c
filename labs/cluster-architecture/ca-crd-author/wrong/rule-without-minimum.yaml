description: The validation rule has no lower bound.
breaks: [1]
replace:
  - from: |-
      enum:
                      - __COLOR__
                      - green
                      - white
    to: "pattern: ^(__COLOR__|green|white)$"
  - from: "                minimum: 1\n                maximum: __MOST__"
    to: |2-
                  x-kubernetes-validations:
                  - rule: '!has(self.range) || (self.range <= __MOST__)'
                    message: the range must be between 1 and __MOST__
