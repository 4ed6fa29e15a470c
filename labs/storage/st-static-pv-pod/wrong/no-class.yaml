description: The PVC has the default StorageClass, which provisions a different volume.
breaks: [2]
replace:
  - from: |-
      __SIZE__
        storageClassName: manual
    to: __SIZE__
