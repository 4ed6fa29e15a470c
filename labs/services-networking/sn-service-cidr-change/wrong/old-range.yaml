description: You gave the new Service an address from the old range.
breaks: [3]
replace:
  - from: --cluster-ip=__NET__.0.80
    to: --cluster-ip=10.96.0.80
