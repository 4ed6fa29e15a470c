description: You also deleted the PVCs when the StatefulSet is deleted.
breaks: [2]
replace:
  - from: "whenScaled: Delete"
    to: |-
      whenScaled: Delete
          whenDeleted: Delete
