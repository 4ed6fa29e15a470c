description: You added a regular container, which is not guaranteed to start first.
replace:
  - from: "      containers:\n"
    to: ""
  - from: "initContainers:"
    to: "containers:"
  - from: "        restartPolicy: Always\n"
    to: ""
