description: You allowed editing Deployments instead of scaling them.
breaks: [1, constraints]
replace:
  - from: 'deployments/scale"], "verbs": ["get", '
    to: 'deployments"], "verbs": ['
