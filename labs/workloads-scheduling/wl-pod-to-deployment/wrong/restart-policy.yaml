description: You recreated stamper with another restart policy.
breaks: [3]
replace:
  - from: "value: __RATE__/"
    to: "value: __RATE__/; s/restartPolicy: Always/restartPolicy: Never/"
