description: You also allowed everything on Services and ConfigMaps.
breaks: [2, constraints]
after: |
  kubectl patch clusterrole __ROLE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["services","configmaps"],"verbs":["*"]}}]'
