description: You used the map syntax from before v1beta4, which the next upgrade cannot parse.
breaks: [2]
replace:
  - from: "- name: service-node-port-range\\n        value:"
    to: "  service-node-port-range:"
