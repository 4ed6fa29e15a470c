description: You granted the permissions in all namespaces.
breaks: [3]
replace:
  - from: create role __KIND__-editor -n __SPACE__
    to: create clusterrole __KIND__-editor
  - from: rolebinding ines -n __SPACE__ --role
    to: clusterrolebinding ines --clusterrole
