description: You declared the volume read-only, so the application cannot store anything on it.
replace:
  - from: "claimName: __CLAIM__"
    to: |-
      claimName: __CLAIM__
                readOnly: true
