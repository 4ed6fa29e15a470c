description: You omitted the seccomp profile, so replacement Pods are rejected.
replace:
  - from: "          seccompProfile:\n            type: RuntimeDefault\n"
    to: ""
