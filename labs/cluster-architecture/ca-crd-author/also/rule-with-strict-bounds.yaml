description: Writes the bounds as strict comparisons.
replace:
  - from: |-
      <<'EOF'
      apiVersion: apiextensions
    to: |-
      <<EOF
      apiVersion: apiextensions
  - from: |-
      enum:
                      - __COLOR__
                      - green
                      - white
    to: "pattern: ^(__COLOR__|green|white)\\$"
  - from: "                minimum: 1\n                maximum: __MOST__"
    to: |2-
                  x-kubernetes-validations:
                  - rule: '!has(self.range) || (self.range > 0 && self.range < $((__MOST__ + 1)))'
                    message: the range must be between 1 and __MOST__
