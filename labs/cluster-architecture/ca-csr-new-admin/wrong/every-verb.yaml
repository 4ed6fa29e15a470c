description: You granted all verbs, including deletecollection.
breaks: [3]
replace:
  - from: get,list,watch,create,update,patch,delete
    to: "'*'"
