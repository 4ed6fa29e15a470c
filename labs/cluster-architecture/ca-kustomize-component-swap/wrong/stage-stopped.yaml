description: You left the staging Deployment at 0 replicas, from which an autoscaler does not scale it up.
breaks: [4]
after: |
  kubectl scale deployment __APP__ -n __APP__-stage --replicas=0
  sleep 10
