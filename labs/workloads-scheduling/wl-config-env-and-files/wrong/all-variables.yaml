description: You imported every key with envFrom and left the Secret at the default mode.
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
