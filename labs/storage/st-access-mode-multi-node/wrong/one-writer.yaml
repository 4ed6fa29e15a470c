description: You requested ReadWriteOnce, so the PVC binds to the other volume.
breaks: [1]
replace:
  - from: ReadWriteMany
    to: ReadWriteOnce
