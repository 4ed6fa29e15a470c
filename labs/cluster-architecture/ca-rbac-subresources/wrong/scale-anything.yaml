description: You allowed scaling every kind of workload.
replace:
  - from: deployments/scale
    to: "*/scale"
