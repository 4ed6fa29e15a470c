description: You also allowed managing ReplicaSets.
replace:
  - from: '["statefulsets"]'
    to: '["statefulsets", "replicasets"]'
