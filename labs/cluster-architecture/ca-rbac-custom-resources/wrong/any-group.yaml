description: You used a wildcard for the API group, which also matches the kind Index of another group.
breaks: [constraints]
replace:
  - from: kubectl apply
    to: |-
      sed -i 's/__SEARCH__.folio.example/"*"/' role.yaml
      kubectl apply
