description: You selected the large volume with volumeName.
replace:
  - from: "storageClassName: shelf"
    to: |-
      storageClassName: shelf
        volumeName: shelf-b
