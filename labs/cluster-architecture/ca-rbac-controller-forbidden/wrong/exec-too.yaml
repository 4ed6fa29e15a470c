description: You also allowed running commands in the Pods.
breaks: [2]
after: |
  kubectl patch role trimmer -n __NS__ --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/exec"],"verbs":["create"]}}]'
