description: "Proof only: a test Pod causes the PVC to be bound, which is not a modification."
after: |
  kubectl run test -n __SPACE__ --image=nginx:1.29 --overrides='{"spec":{"volumes":[{"name":"inbox","persistentVolumeClaim":{"claimName":"inbox"}}]}}'
  sleep 30
