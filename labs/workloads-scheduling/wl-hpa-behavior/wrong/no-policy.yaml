description: The policy is the default one, so all surplus Pods are removed at once after the window.
breaks: [4]
replace:
  - from: "      policies:\n      - type: Pods\n        value: 1\n        periodSeconds: __PERIOD__\n"
    to: ""
