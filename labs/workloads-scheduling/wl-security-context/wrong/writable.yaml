description: The root file system is writable.
breaks: [3]
replace:
  - from: "readOnlyRootFilesystem: true"
    to: "readOnlyRootFilesystem: false"
