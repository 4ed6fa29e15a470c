description: "You added the container to the wrong list: a sidecar container belongs in initContainers, and a co-located one in containers."
breaks: [1]
replace:
  - from: __FIELD__
    to: __OTHER_FIELD__
  - from: __POLICY__
    to: __OTHER_POLICY__
