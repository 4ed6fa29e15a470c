description: You selected the namespace by name and did not label it.
breaks: [1, 2]
replace:
  - from: "kubectl label namespace __DESK__ team=desk\n"
    to: ''
  - from: 'team: desk'
    to: 'kubernetes.io/metadata.name: __DESK__'
