description: A regular container is not guaranteed to start first.
replace:
  - from: "      containers:\n"
    to: ""
  - from: "initContainers:"
    to: "containers:"
  - from: "        restartPolicy: Always\n"
    to: ""
