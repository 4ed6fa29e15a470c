description: You wrote the current context of your own kubeconfig.
breaks: [2]
replace:
  - from: current-context --kubeconfig vineyard.conf
    to: current-context
