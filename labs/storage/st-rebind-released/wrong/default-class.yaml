description: You omitted storageClassName, so the default StorageClass provisions a new, empty volume.
breaks: [1]
replace:
  - from: "  storageClassName: \"\"\n  volumeName: __DISK__\n"
    to: ""
