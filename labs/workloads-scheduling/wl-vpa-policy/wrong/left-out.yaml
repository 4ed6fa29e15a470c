description: A container without a policy is still scaled.
replace:
  - from: "    - containerName: __AGENT__\n      mode: \"Off\"\n"
    to: ""
