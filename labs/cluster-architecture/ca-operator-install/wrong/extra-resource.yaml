description: You also allowed managing ReplicaSets.
breaks: [constraints]
replace:
  - from: '["statefulsets"]'
    to: '["statefulsets", "replicasets"]'
