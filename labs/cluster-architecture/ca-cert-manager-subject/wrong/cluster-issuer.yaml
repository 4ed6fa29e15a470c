description: You referred to a ClusterIssuer, which does not exist, so the certificate is never issued.
breaks: [2]
replace:
  - from: "name: internal"
    to: |-
      name: internal
          kind: ClusterIssuer
