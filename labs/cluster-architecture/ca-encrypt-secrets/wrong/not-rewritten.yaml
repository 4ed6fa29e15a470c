description: You did not write the existing Secrets again, so they stay unencrypted.
replace:
  - from: |
      ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
    to: ""
