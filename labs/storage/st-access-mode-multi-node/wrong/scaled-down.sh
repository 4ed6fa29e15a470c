# You scaled the Deployment down to one replica.
#breaks 1, 2
kubectl scale deployment __APP__ -n __SPACE__ --replicas=1
