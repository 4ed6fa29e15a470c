description: You granted the ServiceAccount access to Pods, which the task does not ask for.
breaks: [constraints]
after: |
  kubectl create role extra -n __NS__ --verb='*' --resource=pods
  kubectl create rolebinding extra -n __NS__ --role=extra --serviceaccount=__NS__:__ACCOUNT__
