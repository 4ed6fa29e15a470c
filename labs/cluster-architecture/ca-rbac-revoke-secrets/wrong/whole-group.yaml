description: You granted access to the ConfigMaps to every ServiceAccount in the namespace.
breaks: [constraints]
replace:
  - from: --serviceaccount=__NS__:__ACCOUNT__
    to: --group=system:serviceaccounts:__NS__
