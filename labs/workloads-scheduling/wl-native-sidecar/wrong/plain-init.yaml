description: A regular init container must exit before scribe can start.
replace:
  - from: "        restartPolicy: Always\n"
    to: ""
