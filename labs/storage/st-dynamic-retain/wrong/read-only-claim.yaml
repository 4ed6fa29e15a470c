description: You declared the volume read-only, so the application cannot store anything on it.
breaks: [3]
replace:
  - from: "claimName: __CLAIM__"
    to: |-
      claimName: __CLAIM__
                readOnly: true
