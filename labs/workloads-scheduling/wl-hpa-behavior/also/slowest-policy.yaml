description: Keeps the default policy as well, and selects the slower of the two.
replace:
  - from: "periodSeconds: __PERIOD__"
    to: |-
      periodSeconds: __PERIOD__
            - {type: Percent, value: 100, periodSeconds: 15}
            selectPolicy: Min
