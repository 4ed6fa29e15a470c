description: You set a node-role label instead of the label role.
breaks: [3]
replace:
  - from: role=__ROLE__
    to: node-role.kubernetes.io/__ROLE__=
