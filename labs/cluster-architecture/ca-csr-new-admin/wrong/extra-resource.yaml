description: You also allowed reading Pod logs.
breaks: [3]
after: |
  kubectl patch role __KIND__-editor -n __SPACE__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/log"],"verbs":["get"]}}]'
