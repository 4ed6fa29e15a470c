# You scaled the Deployment down to one replica.
kubectl scale deployment __APP__ -n __SPACE__ --replicas=1
