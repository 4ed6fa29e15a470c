description: You set a label instead of an annotation.
breaks: [3]
replace:
  - from: annotate
    to: label
