description: You labeled the namespace but selected it by name, which excludes the team's other namespace.
breaks: [2]
replace:
  - from: 'team: desk'
    to: 'kubernetes.io/metadata.name: __DESK__'
