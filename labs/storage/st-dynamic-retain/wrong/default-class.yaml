description: The PVC uses the default StorageClass.
replace:
  - from: "  storageClassName: __CLASS__\n"
    to: ""
