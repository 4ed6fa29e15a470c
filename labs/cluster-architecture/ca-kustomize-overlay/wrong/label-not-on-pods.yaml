description: Without includeTemplates, the Pods do not get the label.
replace:
  - from: "    includeTemplates: true\n"
    to: ""
