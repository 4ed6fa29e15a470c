description: Every key is imported with envFrom, and the Secret has the default mode.
breaks: [3, 5, constraints]
replace:
  - from: |-
      env:
              - name: FAN
                valueFrom:
                  configMapKeyRef:
                    name: oven
                    key: fan
    to: "envFrom: [{configMapRef: {name: oven}}]"
  - from: "          defaultMode: __MODE__\n"
    to: ""
