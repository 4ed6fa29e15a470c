description: Her kubeconfig has no current context.
breaks: [2]
replace:
  - from: |
      kubectl config --kubeconfig=ines.conf use-context ines
    to: ""
