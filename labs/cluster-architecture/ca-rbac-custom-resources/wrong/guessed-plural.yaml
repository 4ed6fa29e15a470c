description: The Role does not have the plural names that the CRDs define.
breaks: [1]
replace:
  - from: kubectl apply
    to: |-
      sed -i 's/indices/indexes/; s/corpora/corpuses/' role.yaml
      kubectl apply
