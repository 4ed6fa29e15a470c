description: You requested ReadWriteOnce instead of the required access mode.
replace:
  - from: ReadWriteMany
    to: ReadWriteOnce
