description: You also mounted the projected volume in mash.
breaks: [2]
replace:
  - from: __SCRATCH__' -e
    to: |-
      __SCRATCH__\
              - {name: brew, mountPath: /etc/brew}' -e
