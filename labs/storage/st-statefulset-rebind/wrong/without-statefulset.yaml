description: You made the volumes available, but did not create the StatefulSet.
breaks: [1]
replace:
  - from: |
      kubectl apply -f gazetteer.yaml
    to: ""
