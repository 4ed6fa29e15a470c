description: You also mounted the token in the other Deployment that uses the ServiceAccount.
breaks: [constraints]
after: |
  kubectl patch deployment display -n lantern -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
