description: You left a second autoscaler for the same Deployment.
breaks: [1]
before: kubectl autoscale deployment __APP__ -n __NS__ --name=first-try --max=3
