# You made the changes with kubectl, so they are not recorded in the release.
#breaks 2
helm rollback postcard 2 -n mailroom
kubectl scale deployment postcard -n mailroom --replicas=__REPLICAS__
kubectl set image deployment postcard -n mailroom '*=nginx:1.29'
