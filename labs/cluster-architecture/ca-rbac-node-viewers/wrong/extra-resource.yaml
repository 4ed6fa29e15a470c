description: You also allowed reading Services.
breaks: [constraints]
after: |
  kubectl patch clusterrole __ROLE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["services"],"verbs":["get"]}}]'
