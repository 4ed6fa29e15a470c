description: Repeats the flag, whose values add up.
replace:
  - from: s/__WRONG__/NodeRestriction/
    to: s/,__WRONG__/\n    - --enable-admission-plugins=NodeRestriction/
