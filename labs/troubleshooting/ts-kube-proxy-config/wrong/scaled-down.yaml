description: You left the application scaled to zero.
breaks: [2]
after: kubectl scale deployment __APP__ -n ferry --replicas=0
