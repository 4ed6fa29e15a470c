description: You set a label instead of an annotation.
replace:
  - from: annotate
    to: label
