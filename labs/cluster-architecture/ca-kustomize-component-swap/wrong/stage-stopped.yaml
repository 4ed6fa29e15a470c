description: An autoscaler does not scale a Deployment up from 0 replicas.
after: |
  kubectl scale deployment __APP__ -n __APP__-stage --replicas=0
  sleep 10
