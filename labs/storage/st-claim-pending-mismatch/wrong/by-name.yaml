description: You selected the large volume with volumeName.
breaks: [2]
replace:
  - from: "storageClassName: shelf"
    to: |-
      storageClassName: shelf
        volumeName: shelf-b
