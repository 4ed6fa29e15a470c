description: You gave the second container no policy, so it is still scaled.
breaks: [3]
replace:
  - from: "    - containerName: __AGENT__\n      mode: \"Off\"\n"
    to: ""
