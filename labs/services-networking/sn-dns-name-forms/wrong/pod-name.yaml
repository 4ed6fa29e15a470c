description: You used the name of the Pod instead of its hostname.
replace:
  - from: "\n__HOSTNAME__."
    to: "\nline-b."
