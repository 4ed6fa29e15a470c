description: You added a regular init container, which must exit before scribe can start.
replace:
  - from: "        restartPolicy: Always\n"
    to: ""
