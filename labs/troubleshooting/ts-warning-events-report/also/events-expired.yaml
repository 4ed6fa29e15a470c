description: 'Proof only: the report stays correct after a failed test Pod, and after the Events have expired.'
after: |
  kubectl run test -n __NS__ --image=nginx:0.0
  sleep 30
  kubectl delete pod test -n __NS__
  sleep 3900
