description: The template has the nodeName of the running Pod.
breaks: [1]
replace:
  - from: "      containers:"
    to: "      nodeName: node01\n      containers:"
