# You edited the access mode of the existing PVC, which the API server rejects because it is immutable.
#breaks 1, 2
kubectl patch pvc hymns -n __SPACE__ -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
