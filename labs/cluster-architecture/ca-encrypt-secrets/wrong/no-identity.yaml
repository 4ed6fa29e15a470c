description: Without the identity provider, the Secrets that are still unencrypted cannot be read.
replace:
  - from: "      - identity: {}\n"
    to: ""
  - from: |
      ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
    to: ""
