description: The PVC omits the class, so the default StorageClass provisions a different volume.
breaks: [2]
replace:
  - from: |-
      __SIZE__
        storageClassName: manual
    to: __SIZE__
