description: The identity provider is missing, so the Secrets that are still unencrypted cannot be read.
breaks: [3, constraints]
replace:
  - from: "      - identity: {}\n"
    to: ""
  - from: |
      ssh controlplane "kubectl get secrets -n vineyard -o json | kubectl replace -f -"
    to: ""
