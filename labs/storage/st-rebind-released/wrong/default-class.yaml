description: You omitted storageClassName, so the default StorageClass provisions a new, empty volume.
replace:
  - from: "  storageClassName: \"\"\n  volumeName: __DISK__\n"
    to: ""
