description: You wrote all contexts on one line instead of one per line.
breaks: [1]
replace:
  - from: get-contexts --kubeconfig vineyard.conf -o name
    to: view --kubeconfig vineyard.conf -o jsonpath='{.contexts[*].name}'
