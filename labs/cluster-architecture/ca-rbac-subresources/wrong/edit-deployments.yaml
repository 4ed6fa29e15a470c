description: You allowed editing Deployments instead of scaling them.
replace:
  - from: 'deployments/scale"], "verbs": ["get", '
    to: 'deployments"], "verbs": ['
