description: Also lists the core group, which has no such resources.
after: |
  kubectl patch clusterrole __ROLE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["","apps"],"resources":["deployments"],"verbs":["create"]}}]'
