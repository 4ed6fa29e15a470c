description: You allowed scaling every kind of workload.
breaks: [constraints]
replace:
  - from: deployments/scale
    to: "*/scale"
