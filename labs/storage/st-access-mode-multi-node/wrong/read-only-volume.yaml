description: You made the volume read-only in the Pod template.
breaks: [2]
replace:
  - from: "claimName: __CLAIM__"
    to: |-
      claimName: __CLAIM__
                readOnly: true
