description: You left the Deployment at 0 replicas, which turns off autoscaling.
breaks: [1]
before: kubectl scale deployment __APP__ -n __NS__ --replicas=0
