description: You granted all verbs, including deletecollection.
replace:
  - from: get,list,watch,create,update,patch,delete
    to: "'*'"
