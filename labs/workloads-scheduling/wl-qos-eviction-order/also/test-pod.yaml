description: "Proof only: the list stays correct when a test Pod is created and a listed Pod is replaced."
after: |
  kubectl run test -n __NS__ --image=nginx:1.29
  kubectl delete pods -n __NS__ -l app=__UNSET__
