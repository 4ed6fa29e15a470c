description: You set the organization instead of the organizational unit.
breaks: [2]
replace:
  - from: organizationalUnits
    to: organizations
