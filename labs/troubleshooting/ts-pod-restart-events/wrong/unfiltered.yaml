description: You wrote all events of the namespace to the second file.
replace:
  - from: ' --field-selector involvedObject.name=$kept'
    to: ''
