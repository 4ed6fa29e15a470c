description: You did not delete the Ingress.
breaks: [3]
replace:
  - from: |
      kubectl delete ingress parcel -n post
    to: ""
