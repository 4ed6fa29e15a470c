description: The Pods do not get the label, which needs includeTemplates.
breaks: [1]
replace:
  - from: "    includeTemplates: true\n"
    to: ""
