description: The PVC uses the default StorageClass.
breaks: [2]
replace:
  - from: "  storageClassName: __CLASS__\n"
    to: ""
