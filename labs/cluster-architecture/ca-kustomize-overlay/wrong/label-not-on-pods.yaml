description: You omitted includeTemplates, so the Pods do not get the label.
breaks: [1]
replace:
  - from: "    includeTemplates: true\n"
    to: ""
