description: You omitted the seccomp profile, so replacement Pods are rejected.
breaks: [2]
replace:
  - from: "          seccompProfile:\n            type: RuntimeDefault\n"
    to: ""
