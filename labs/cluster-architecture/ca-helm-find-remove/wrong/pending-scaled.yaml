description: You scaled down the Deployment of the pending release.
breaks: [constraints]
after: kubectl scale deployment stall-5 -n night --replicas=0
