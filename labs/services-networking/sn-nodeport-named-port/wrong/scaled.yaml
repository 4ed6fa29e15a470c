description: You also changed the number of replicas.
replace:
  - from: '{"template":'
    to: '{"replicas":1,"template":'
