description: The volume has no items, so every key is projected.
breaks: [2]
replace:
  - from: |2
                    items:\
                      - key: recipe.txt\
                        path: recipe.txt\
    to: ""
  - from: "              items:\\\n                - key: pin\\\n                  path: pin\\\n"
    to: ""
