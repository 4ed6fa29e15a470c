description: You omitted includeTemplates, so the Pods do not get the label.
replace:
  - from: "    includeTemplates: true\n"
    to: ""
