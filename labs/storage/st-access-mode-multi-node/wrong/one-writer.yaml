description: You requested ReadWriteOnce, so the PVC binds to the other volume.
replace:
  - from: ReadWriteMany
    to: ReadWriteOnce
