description: You did not set the current context of her kubeconfig.
breaks: [2]
replace:
  - from: |
      kubectl config --kubeconfig=ines.conf use-context ines
    to: ""
