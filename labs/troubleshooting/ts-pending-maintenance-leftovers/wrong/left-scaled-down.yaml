description: You scaled the Deployment down, although all of its replicas must run.
breaks: [2, constraints]
after: kubectl scale deployment __APP__ -n __NS__ --replicas=2
