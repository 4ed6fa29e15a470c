description: Without a seccomp profile, replacement Pods are rejected.
replace:
  - from: "          seccompProfile:\n            type: RuntimeDefault\n"
    to: ""
