description: You changed containerPort, which has no effect on the process.
breaks: [1]
replace:
  - from: env","value":[{"name":"__ENV__","value":"__PORT__"}]
    to: ports","value":[{"containerPort":__PORT__}]
