description: You added a regular init container, which must exit before scribe can start.
breaks: [1]
replace:
  - from: "        restartPolicy: Always\n"
    to: ""
