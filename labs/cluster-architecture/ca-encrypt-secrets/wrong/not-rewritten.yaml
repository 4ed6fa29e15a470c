description: You did not write the existing Secrets again, so they stay unencrypted.
breaks: [3]
replace:
  - from: |
      ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
    to: ""
