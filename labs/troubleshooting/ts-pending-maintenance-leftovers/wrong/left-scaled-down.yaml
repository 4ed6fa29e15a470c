description: You fixed the nodes, but also scaled the Deployment down.
breaks: [2, constraints]
after: kubectl scale deployment __APP__ -n __NS__ --replicas=2
