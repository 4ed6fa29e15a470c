description: You left the Deployment scaled to zero.
breaks: [3]
after: kubectl scale deployment counter -n treasury --replicas=0
