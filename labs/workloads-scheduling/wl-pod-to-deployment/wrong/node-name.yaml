description: You copied nodeName from the running Pod into the template.
replace:
  - from: "      containers:"
    to: "      nodeName: node01\n      containers:"
