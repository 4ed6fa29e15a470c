description: You also allowed port forwarding.
after: |
  kubectl patch role __ACCOUNT__ -n __SPACE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/portforward"],"verbs":["create"]}}]'
