description: You added a rule that has no effect through this binding, but would through another.
breaks: [2]
after: |
  kubectl patch clusterrole __ROLE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["nodes"],"verbs":["list"]}}]'
