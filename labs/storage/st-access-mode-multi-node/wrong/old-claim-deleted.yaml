description: You deleted the old PVC, which stays Terminating while a Pod uses it.
breaks: [constraints]
after: |
  kubectl run holder -n __SPACE__ --image=nginx:1.29 --overrides='{"spec":{"volumes":[{"name":"old","persistentVolumeClaim":{"claimName":"hymns"}}]}}'
  sleep 10
  kubectl delete pvc hymns -n __SPACE__ --wait=false
