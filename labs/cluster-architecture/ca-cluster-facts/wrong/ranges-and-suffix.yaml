description: "Proof only: the count of control plane nodes, the Service range and the suffix are wrong."
breaks: [1, 3, 5]
replace:
  - from: nodes=1
    to: nodes=2
  - from: 10.96.0.0/12
    to: 10.96.0.0/16
  - from: suffix=-__NODE__
    to: suffix=-static
