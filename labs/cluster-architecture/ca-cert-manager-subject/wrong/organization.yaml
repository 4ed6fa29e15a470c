description: You set the organization instead of the organizational unit.
replace:
  - from: organizationalUnits
    to: organizations
