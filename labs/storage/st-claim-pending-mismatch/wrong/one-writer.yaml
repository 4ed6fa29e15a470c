description: You requested ReadWriteOnce instead of the required access mode.
breaks: [2]
replace:
  - from: ReadWriteMany
    to: ReadWriteOnce
