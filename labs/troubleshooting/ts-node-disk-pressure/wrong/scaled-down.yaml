description: You left the Deployment scaled down.
breaks: [2]
after: kubectl scale deployment press -n batch --replicas=1
