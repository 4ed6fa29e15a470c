description: The seccomp profile is missing, so replacement Pods are rejected.
breaks: [2]
replace:
  - from: "          seccompProfile:\n            type: RuntimeDefault\n"
    to: ""
