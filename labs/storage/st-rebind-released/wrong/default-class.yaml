description: The PVC has the default StorageClass, which provisions a new, empty volume.
breaks: [1]
replace:
  - from: "  storageClassName: \"\"\n  volumeName: __DISK__\n"
    to: ""
