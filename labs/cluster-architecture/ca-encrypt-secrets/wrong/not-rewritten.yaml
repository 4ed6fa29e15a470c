description: The existing Secrets stay unencrypted until they are written again.
replace:
  - from: |
      ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
    to: ""
