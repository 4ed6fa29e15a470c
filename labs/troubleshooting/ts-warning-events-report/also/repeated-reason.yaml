description: 'Proof only: an object has two Events with the same reason, and another Event was created between them.'
before: |
  for name in test-a test-b test-a; do
    kubectl run $name -n __NS__ --image=nginx:0.0
    sleep 10
    kubectl delete pod $name -n __NS__
  done
