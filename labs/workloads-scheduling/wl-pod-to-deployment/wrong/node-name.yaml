description: You copied nodeName from the running Pod into the template.
breaks: [1]
replace:
  - from: "      containers:"
    to: "      nodeName: node01\n      containers:"
