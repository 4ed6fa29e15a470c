description: The PVC requests the default class, so it matches none of the volumes.
breaks: [1]
replace:
  - from: "  storageClassName: safe\n"
    to: ""
