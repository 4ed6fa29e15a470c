description: You left the Deployment at one replica.
breaks: [3]
after: kubectl scale deployment __APP__ -n __NS__ --replicas=1
