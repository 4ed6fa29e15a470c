description: You also projected the annotations of the Pod.
breaks: [2]
replace:
  - from: "fieldPath: metadata.labels"
    to: |-
      fieldPath: metadata.labels\
                      - {path: annotations, fieldRef: {fieldPath: metadata.annotations}}
