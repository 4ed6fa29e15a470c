description: The autoscaler has the default policy as well, and the faster of the two applies.
breaks: [4]
replace:
  - from: "periodSeconds: __PERIOD__"
    to: |-
      periodSeconds: __PERIOD__
            - {type: Percent, value: 100, periodSeconds: 15}
