description: The label is in the Service's selector but not on the Pods, so the Service has no endpoints.
breaks: [1]
replace:
  - from: "includeTemplates: true"
    to: "fields: [{path: spec/selector, kind: Service, create: true}]"
