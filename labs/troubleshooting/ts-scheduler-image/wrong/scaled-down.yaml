description: You left the Deployment scaled down.
breaks: [3]
after: kubectl scale deployment trays -n __NS__ --replicas=1
