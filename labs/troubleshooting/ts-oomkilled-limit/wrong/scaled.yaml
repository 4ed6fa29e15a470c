description: You also changed the number of replicas.
breaks: [constraints]
after: kubectl scale deployment __APP__ -n __NS__ --replicas=3
