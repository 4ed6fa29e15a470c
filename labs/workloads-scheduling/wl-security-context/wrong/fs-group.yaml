description: You set fsGroup, which adds a supplementary group and does not set the primary group.
breaks: [1]
replace:
  - from: "          runAsGroup: __GROUP__\n"
    to: ""
  - from: "      containers:"
    to: "      securityContext: {fsGroup: __GROUP__}\n      containers:"
