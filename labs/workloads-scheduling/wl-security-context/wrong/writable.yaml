description: You left the root file system writable.
breaks: [3]
replace:
  - from: "readOnlyRootFilesystem: true"
    to: "readOnlyRootFilesystem: false"
