description: You also bound the default ServiceAccount.
breaks: [constraints]
replace:
  - from: --serviceaccount=__SPACE__:__ACCOUNT__
    to: --serviceaccount=__SPACE__:__ACCOUNT__ --serviceaccount=__SPACE__:default
