description: You set selectPolicy to Disabled, which turns off scaling down.
breaks: [4]
replace:
  - from: "periodSeconds: __PERIOD__"
    to: |-
      periodSeconds: __PERIOD__
            selectPolicy: Disabled
