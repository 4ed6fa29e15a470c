description: You wrote all events of the namespace to the second file.
breaks: [2]
replace:
  - from: ' --field-selector involvedObject.name=$kept'
    to: ''
