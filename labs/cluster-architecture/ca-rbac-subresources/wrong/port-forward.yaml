description: You also allowed port forwarding.
breaks: [constraints]
after: |
  kubectl patch role __ACCOUNT__ -n __SPACE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/portforward"],"verbs":["create"]}}]'
