description: You did not bind the Role.
breaks: [2]
replace:
  - from: |
      kubectl create rolebinding __ROLE__ -n folio --role=__ROLE__ --serviceaccount=folio:__ACCOUNT__
    to: ""
