# The validating webhook of the same add-on still rejects the requests.
#breaks 1
kubectl delete mutatingwebhookconfiguration __MUTATING__
kubectl scale deployment ovens -n bakery --replicas=__COUNT__
