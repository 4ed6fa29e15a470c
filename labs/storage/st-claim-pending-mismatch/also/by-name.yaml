description: Selects the correct volume with volumeName.
replace:
  - from: "storage: __SIZE__"
    to: |-
      storage: 2Gi
        volumeName: shelf-c
