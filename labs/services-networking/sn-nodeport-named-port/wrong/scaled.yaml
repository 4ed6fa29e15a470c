description: You also changed the number of replicas.
breaks: [constraints]
replace:
  - from: '{"template":'
    to: '{"replicas":1,"template":'
