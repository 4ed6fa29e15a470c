description: You added a regular container, which is not guaranteed to start first.
breaks: [1]
replace:
  - from: "      containers:\n"
    to: ""
  - from: "initContainers:"
    to: "containers:"
  - from: "        restartPolicy: Always\n"
    to: ""
