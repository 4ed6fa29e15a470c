description: You also deleted the PVCs when the StatefulSet is deleted.
replace:
  - from: "whenScaled: Delete"
    to: |-
      whenScaled: Delete
          whenDeleted: Delete
