description: You used the name of the Pod instead of its hostname.
breaks: [2]
replace:
  - from: "\n__HOSTNAME__."
    to: "\nline-b."
