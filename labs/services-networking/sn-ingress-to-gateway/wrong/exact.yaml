description: You matched /letters exactly, although the Ingress matches it as a prefix.
breaks: [2]
replace:
  - from: "PathPrefix\n        value: /letters"
    to: "Exact\n        value: /letters"
