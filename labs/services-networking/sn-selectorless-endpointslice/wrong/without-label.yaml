description: The EndpointSlice lacks the label that links it to the Service.
breaks: [2]
replace:
  - from: "  labels:\n    kubernetes.io/service-name: __NAME__\n"
    to: ''
