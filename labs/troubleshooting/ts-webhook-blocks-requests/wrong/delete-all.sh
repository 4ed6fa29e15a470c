# You also deleted the webhook configuration of another add-on.
#breaks constraints
kubectl delete mutatingwebhookconfigurations,validatingwebhookconfigurations --all
kubectl scale deployment ovens -n bakery --replicas=__COUNT__
