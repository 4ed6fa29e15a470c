description: You left the Deployment scaled to zero.
breaks: [6]
after: kubectl scale deployment __APP__ -n __NS__ --replicas=0
