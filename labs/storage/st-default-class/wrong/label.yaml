description: You set a label instead of an annotation.
breaks: [2]
replace:
  - from: "annotations:"
    to: "labels:"
